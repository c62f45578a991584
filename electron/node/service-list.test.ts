import { setImmediate as nextTurn } from 'node:timers/promises';
import { expect, it } from 'vitest';
import { ServiceList } from './service-list.ts';

function setUp() {
  const list = new ServiceList();
  const calls: string[] = [];
  const slowly = (call: string, fails: boolean) => async () => {
    calls.push(call);
    await nextTurn();
    calls.push('done');
    if (fails) throw new Error(call);
  };
  const add = (name: string, fails = false) =>
    list.add({ start: slowly(`start ${name}`, fails), stop: slowly(`stop ${name}`, fails) });
  return { list, calls, add };
}

it('starts one service after another, until one fails', async () => {
  const { list, calls, add } = setUp();
  add('a');
  list.add({});
  add('b', true);
  add('c');
  await expect(list.start({ host: '127.0.0.1', port: 7100 })).rejects.toThrow('start b');
  expect(calls.join()).toBe('start a,done,start b,done');
});

it('stops the unlisted services first and then each stage, even after a failure', async () => {
  const { list, calls, add } = setUp();
  const a = add('a', true);
  const b = add('b');
  add('c', true);
  add('d');
  await expect(list.stop([[b], [a]])).rejects.toThrow('stop c');
  expect(calls.join()).toBe('stop c,stop d,done,done,stop b,done,stop a,done');
});
