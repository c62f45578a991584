import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { HashRoute } from '#shared/contract/desktop.ts';
import { findDeepLink, routeForLink } from './join-link.ts';

const INVITATION = 'PR1-0K3ZQ-7XW2M-0000A';

describe('routeForLink', () => {
  it.each([
    [`printraft://join/${INVITATION}`, `#/join/${INVITATION}`],
    [`PrintRaft://Join/${INVITATION.toLowerCase()}/`, `#/join/${INVITATION.toLowerCase()}`],
  ])('maps %s to the join route', (link, route) => {
    expect(routeForLink(link)).toBe(route);
    expect(HashRoute.parse(route)).toBe(route);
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
  ])('rejects %s', (link) => expect(routeForLink(link)).toBeNull());

  it('returns a safe route or null for any input', async () => {
    const rest = fc.oneof(fc.string({ unit: 'binary' }), fc.stringMatching(/^PR1[-0-9A-Z/.?#%]{0,40}$/));
    await fc.assert(
      fc.property(rest, (text) => {
        const route = routeForLink(`printraft://join/${text}`);
        if (route !== null) expect(route).toMatch(/^#\/join\/PR\d[0-9A-Za-z-]+$/);
      }),
    );
  });
});

it.each([
  [['printraft', '--hidden'], null],
  [['printraft', 'printraft://join/x', '--allow-file-access'], 'printraft://join/x'],
  [['electron', 'app', '--data', 'd', 'printraft:rubbish'], 'printraft:rubbish'],
])('findDeepLink(%o) returns %o', (argv, link) => expect(findDeepLink(argv)).toBe(link));
