import { expect, it } from 'vitest';
import { moveOldNames, usePickedPerson } from './person-store.ts';

it('keeps only the old names that the shop could not take', async () => {
  usePickedPerson.setState({ picked: 'Ada', known: ['Ada', 'Grace'] });
  await moveOldNames((name) => Promise.resolve(name === 'Ada'));
  expect(usePickedPerson.getState()).toEqual({ picked: 'Ada', known: ['Grace'] });
});
