import { expect, it } from 'vitest';
import { shouldReload } from './reload.ts';
import { memoryStorage } from '../test/support/memory-storage.ts';

it('does not reload for its own build', () => {
  expect(shouldReload('a', 'a', memoryStorage())).toBe(false);
});

it('reloads once per different build', () => {
  const storage = memoryStorage();
  expect(shouldReload('a', 'b', storage)).toBe(true);
  expect(shouldReload('a', 'b', storage)).toBe(false);
  expect(shouldReload('a', 'c', storage)).toBe(true);
});

it('does not reload if storage is unavailable', () => {
  const forbidden = {
    getItem: () => {
      throw new DOMException('denied', 'SecurityError');
    },
    setItem: () => undefined,
  };
  expect(shouldReload('a', 'b', forbidden)).toBe(false);
  const full = {
    getItem: () => null,
    setItem: () => {
      throw new DOMException('full', 'QuotaExceededError');
    },
  };
  expect(shouldReload('a', 'b', full)).toBe(false);
});
