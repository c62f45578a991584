import { expect, it } from 'vitest';
import { FairQueue } from './fair-queue.ts';

it('lets people take turns, one task at a time, also after a failure', async () => {
  const queue = new FairQueue();
  const log: string[] = [];
  const send = (name: string) =>
    queue.run(name.charAt(0), async () => {
      log.push(name);
      await Promise.resolve();
      if (name === 'a2') throw new Error('Unreadable');
      return log.at(-1);
    });
  const results = Promise.all(
    ['a1', 'a2', 'a3', 'b1', 'b2', 'c1'].map((name) => send(name).catch(() => null)),
  );
  await queue.idle();
  expect(log).toEqual(['a1', 'b1', 'c1', 'a2', 'b2', 'a3']);
  expect(await results).toEqual(['a1', null, 'a3', 'b1', 'b2', 'c1']);
  expect(await send('a4')).toBe('a4');
});
