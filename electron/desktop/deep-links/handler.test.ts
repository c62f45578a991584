import { expect, it } from 'vitest';
import { testLogger } from '../../platform/logging/testing/test-logger.ts';
import { handleDeepLinks } from './handler.ts';

const LINK = 'printraft://join/PR1-0K3ZQ-7XW2M';

function setup(...argv: string[]) {
  const shown: string[] = [];
  const logged: string[] = [];
  const links = handleDeepLinks({
    argv,
    show: (address) => shown.push(address),
    log: testLogger(logged),
  });
  return { links, shown, said: logged };
}

it('opens links from the initial launch and from later instances', () => {
  const { links, shown, said: logged } = setup('printraft', LINK);
  expect(links.handleArgv(['printraft', '--hidden'])).toBe(false);
  expect(links.handleArgv(['printraft', LINK])).toBe(true);
  links.open(LINK);
  expect(shown).toEqual(Array(3).fill('#/join/PR1-0K3ZQ-7XW2M'));
  expect(logged).toEqual([]);
});

it('ignores an invalid link and logs only its length', () => {
  const { shown, said: logged } = setup('printraft', `printraft://join/PR1-${'SECRET'.repeat(5_000)}`);
  expect(shown).toEqual([]);
  expect(logged).toEqual(['Ignored an unrecognised link of 30021 characters.']);
});
