/** Real workstations in the test's own process, where each step of one that catches up can be looked at. */
import { expect, it, onTestFinished } from 'vitest';
import type { Intent } from './intent.ts';
import { runNode } from './run-node.ts';
import { freePorts } from './testing/free-ports.ts';
import { emptyPlace } from './testing/place.ts';
import { until } from './testing/until.ts';
import type { Workstation } from './workstation-interface.ts';

/** More than are applied in one slice, and fewer than a snapshot is taken for. */
const CHANGES = 1_000;
const AT_ONCE = 100;

async function workstation(intent: Intent): Promise<Workstation> {
  const [http, link] = (await freePorts(2)).map((port) => ({ host: '127.0.0.1', port }));
  const node = await runNode({
    directory: await emptyPlace(),
    intent,
    http,
    link,
    console: null,
    build: 'test',
    log: () => undefined,
    fatal: (cause) => expect.unreachable(String(cause)),
  });
  onTestFinished(() => node.stop());
  return node.workstation;
}

/** A shop of one that has a past, and what lets another in. */
async function shopWithHistory(): Promise<{ office: Workstation; invitation: string }> {
  const office = await workstation({ kind: 'found', shop: 'Northside', name: 'Office' });
  await until('it works', () => office.health().mode === 'alone');
  const addPrinter = () => office.execute({ type: 'printer.create', maker: 'Prusa', model: 'MK4S' });
  for (let n = 0; n < CHANGES; n += AT_ONCE) await Promise.all(Array.from({ length: AT_ONCE }, addPrinter));
  expect(office.shop.printers.size).toBe(CHANGES);
  const made = await office.manage({ action: 'invite', label: '', kind: 'invitation', uses: 1, hours: 1 });
  if (!made.ok || made.invitation === null) throw new Error('no invitation was made');
  return { office, invitation: made.invitation.text };
}

const namesAt = (one: Workstation) => one.health().members.map(({ name }) => name);

it('a newcomer knows who belongs now all through the shop’s past, and follows the log from there', async () => {
  const { office, invitation } = await shopWithHistory();
  const fresh = await workstation({ kind: 'goOn' });
  const seen = new Set<string>();
  const look = () => void seen.add(namesAt(fresh).join(', '));
  fresh.watch({ changes: look, reset: look });

  await fresh.manage({ action: 'joinWith', name: 'CNC-PC', invitation });
  await until('it has caught up', () => fresh.appliedIndex >= office.appliedIndex);
  expect([...seen]).toEqual(['Office, CNC-PC']);

  await office.manage({ action: 'rename', id: office.health().details.node, name: 'Front desk' });
  await expect.poll(() => namesAt(fresh)).toEqual(['Front desk', 'CNC-PC']);
});
