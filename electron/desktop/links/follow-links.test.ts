import { expect, it } from 'vitest';
import { testLogger } from '../../logging/testing/test-logger.ts';
import { followLinks } from './follow-links.ts';

const LINK = 'printraft://join/PR1-0K3ZQ-7XW2M';

function follow(...argv: string[]) {
  const shown: string[] = [];
  const said: string[] = [];
  const links = followLinks({
    argv,
    show: (address) => shown.push(address),
    log: testLogger(said),
  });
  return { links, shown, said };
}

it("opens links from the initial launch and from later instances", () => {
  const { links, shown, said } = follow('printraft', LINK);
  expect(links.take(['printraft', '--hidden'])).toBe(false);
  expect(links.take(['printraft', LINK])).toBe(true);
  links.open(LINK);
  expect(shown).toEqual(Array(3).fill('#/join/PR1-0K3ZQ-7XW2M'));
  expect(said).toEqual([]);
});

it("ignores an invalid link and logs only its length", () => {
  const { shown, said } = follow('printraft', `printraft://join/PR1-${'SECRET'.repeat(5_000)}`);
  expect(shown).toEqual([]);
  expect(said).toEqual(['Ignored an unrecognised link of 30021 characters.']);
});
