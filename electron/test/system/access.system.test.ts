/** Tokens and passwords across three real workstations. */
import { once } from 'node:events';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { WebSocket } from 'ws';
import { runCli } from '../../cli/testing/run-cli.ts';
import { addPrinterWithRetry } from '../support/add-printer.ts';
import { type ShopProcesses, startShop } from '../support/shop-processes.ts';
import { ownerHeaders } from '../support/owner.ts';
import { until } from '../support/until.ts';

let shop: ShopProcesses;

beforeAll(async () => {
  shop = await startShop();
  await addPrinterWithRetry(shop.url(1), 'P1');
});
afterAll(() => shop.stopAll());

async function cli(number: number, line: string, input?: string): Promise<string> {
  const { code, stdout, stderr } = await runCli(shop.url(number), line.split(' '), input);
  expect(code, stdout + stderr).toBe(0);
  return stdout;
}

const listPrinters = (number: number, headers: Record<string, string>) =>
  fetch(`${shop.url(number)}/api/v2/printers?consistency=local`, { headers });

it("accepts an owner's token only on its own workstation", async () => {
  const headers = ownerHeaders(shop.url(1));
  expect((await listPrinters(1, headers)).status).toBe(200);
  expect((await listPrinters(2, headers)).status).toBe(401);
});

it('accepts a token everywhere, and closes its WebSocket when it is revoked elsewhere', async () => {
  const { token } = JSON.parse(await cli(1, 'tokens add Wall --scope viewer --json')) as { token: string };
  const headers = { authorization: `Bearer ${token}` };
  for (const number of shop.numbers)
    await expect.poll(async () => (await listPrinters(number, headers)).status).toBe(200);
  const socket = new WebSocket(`${shop.url(2).replace('http', 'ws')}/console`, { headers });
  await once(socket, 'open');

  await cli(3, 'tokens revoke Wall');
  await expect.poll(() => socket.readyState).toBe(WebSocket.CLOSED);
  expect((await listPrinters(2, headers)).status).toBe(401);
});

it('signs people in and shows the shop without a majority, even after a restart', async () => {
  await cli(1, 'users add Ada --role admin', 'correct horse\n');
  await until('Ada on workstation 3', async () => (await cli(3, 'users list')).includes('Ada'));
  await Promise.all([shop.kill(1), shop.kill(2)]);
  await shop.restart(3, 'SIGTERM');

  const origin = shop.url(3);
  const signIn = (password: string) =>
    fetch(`${origin}/api/v2/session`, {
      method: 'POST',
      headers: { 'content-type': 'application/json', origin },
      body: JSON.stringify({ method: 'password', name: 'Ada', password }),
    });
  expect((await signIn('wrong horse')).status).toBe(401);
  const cookie = (await signIn('correct horse')).headers.get('set-cookie')?.split(';')[0] ?? '';
  expect(await (await listPrinters(3, { cookie })).json()).toMatchObject({ items: [{ id: 'P1' }] });
  expect(await cli(3, 'users list')).toContain('Ada');
  expect(await cli(3, 'open --no-browser')).toContain(`${origin}/#code=`);
  expect((await runCli(origin, ['tokens', 'add', 'Late', '--scope', 'viewer'])).code).toBe(3);
});
