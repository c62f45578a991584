import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { PageAddress } from '../../../shared/contract/desktop.ts';
import { linkIn, pageOfLink } from './join-link.ts';

const INVITATION = 'PR1-0K3ZQ-7XW2M-0000A';

describe("routeForLink", () => {
  it.each([
    [`printraft://join/${INVITATION}`, `#/join/${INVITATION}`],
    [`PrintRaft://Join/${INVITATION.toLowerCase()}/`, `#/join/${INVITATION.toLowerCase()}`],
  ])("maps %s to the join route", (link, page) => {
    expect(pageOfLink(link)).toBe(page);
    expect(PageAddress.parse(page)).toBe(page);
  });

  it.each([
    '',
    'printraft:',
    'printraft://join/',
    'printraft://join/PR1',
    `printraft://found/${INVITATION}`,
    `printraft://join/${INVITATION}?then=leave`,
    `printraft://join/${INVITATION}#x`,
    `printraft://join/../settings/${INVITATION}`,
    `printraft://join/${INVITATION}\n`,
    `printraft://user@join/${INVITATION}`,
    `https://join/${INVITATION}`,
    `printraft://join/PR1-${'A'.repeat(4_096)}`,
    'printraft://join/PR1-<script>',
    '--no-sandbox',
  ])("rejects %s", (link) => expect(pageOfLink(link)).toBeNull());

  it("returns a safe route or null for any input", () => {
    const rest = fc.oneof(fc.string({ unit: 'binary' }), fc.stringMatching(/^PR1[-0-9A-Z/.?#%]{0,40}$/));
    fc.assert(
      fc.property(rest, (text) => {
        const page = pageOfLink(`printraft://join/${text}`);
        if (page !== null) expect(page).toMatch(/^#\/join\/PR\d[0-9A-Za-z-]+$/);
      }),
    );
  });
});

it.each([
  [['printraft', '--hidden'], null],
  [['printraft', 'printraft://join/x', '--allow-file-access'], 'printraft://join/x'],
  [['electron', 'app', '--data', 'd', 'printraft:rubbish'], 'printraft:rubbish'],
])("findDeepLink(%o) returns %o", (argv, link) => expect(linkIn(argv)).toBe(link));
