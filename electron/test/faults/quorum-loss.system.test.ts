/**
 * A shop of three tolerates one failure. After two, the survivor reports the lost quorum and serves local
 * reads.
 */
import { expect, it, onTestFinished } from 'vitest';
import { Client } from '../support/load/client.ts';
import { idsOf } from '../support/load/reader.ts';
import { printer } from '../support/load/workload.ts';
import { startShop } from '../support/shop-processes.ts';
import { until } from '../support/until.ts';

it('tolerates one failure, rejects writes but serves local reads after two, and recovers', async () => {
  const shop = await startShop();
  onTestFinished(() => shop.stopAll());
  const leader = await shop.waitForLeader();
  const [second, last] = shop.numbers.filter((number) => number !== leader) as [number, number];
  const client = new Client(shop.url(last));
  onTestFinished(() => client.close());
  const write = (id: string) =>
    client.call({ method: 'POST', path: '/api/v1/printers', body: printer(id).body, key: id });
  const list = (query = '') => client.call({ method: 'GET', path: `/api/v1/printers${query}` });
  const listedIds = (reply: Awaited<ReturnType<typeof list>>) =>
    reply.kind === 'answered' && reply.status === 200 ? idsOf(reply.body) : reply;

  expect(await write('before')).toMatchObject({ status: 201 });

  await shop.kill(leader);
  const isCreated = (reply: Awaited<ReturnType<typeof write>>) =>
    reply.kind === 'answered' && reply.status === 201;
  await until('a write without the leader', async () => isCreated(await write('one-gone')));
  expect(listedIds(await list())).toEqual(['before', 'one-gone']);

  await shop.kill(second);
  // Until it steps down it may accept a write, whose outcome would be unknown.
  await until('the survivor to detect the lost quorum', async () => (await shop.leader()) === null);
  const refused = await write('two-gone');
  expect(refused).toMatchObject({ status: 503, body: { success: false } });
  expect(JSON.stringify(refused)).toMatch(/majority|other workstations/);
  expect(await list()).toMatchObject({ status: 503, body: { success: false } });
  const startedAt = performance.now();
  expect(listedIds(await list('?consistency=local'))).toEqual(['before', 'one-gone']);
  // A read that contacted the peers would wait for 2 s.
  expect(performance.now() - startedAt).toBeLessThan(1_900);

  await shop.start(second);
  await until('writing again', async () => isCreated(await write('back')));
  await shop.start(leader);
  await shop.waitForLeader();
  for (const number of shop.numbers) {
    const other = new Client(shop.url(number));
    const reply = await other.call({ method: 'GET', path: '/api/v1/printers' });
    other.close();
    // A write rejected for lack of a quorum is never applied later.
    expect(listedIds(reply)).toEqual(['before', 'one-gone', 'back']);
  }
});
