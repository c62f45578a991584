import { describe, expect, it } from 'vitest';
import { createStore } from 'zustand';
import type { CommandInput } from '#shared/domain/commands.ts';
import type { ErrorCode } from '#shared/contract/protocol.ts';
import { Requests } from '#shared/contract/protocol.ts';
import { RequestFailure } from '../../net/transport.ts';
import { fakeTransport } from '../../test/support/fake-transport.ts';
import { createCommandClient, newKey } from './command-client.ts';
import { pendingFor } from './pending-store.ts';
import type { PendingCommands } from './pending-store.ts';

const start: CommandInput = { type: 'job.start', id: 'J-1' };

function setup(settled: () => Promise<void> = () => Promise.resolve()) {
  const transport = fakeTransport();
  const pendingCommands = createStore<PendingCommands>(() => ({ byKey: new Map() }));
  const commandClient = createCommandClient(transport, pendingCommands, settled);
  const pendingKeys = () => [...pendingCommands.getState().byKey.keys()];
  return { transport, pendings: pendingCommands, commandClient, pendingKeys };
}

describe('CommandClient', () => {
  it('keeps a command pending until its effect is rendered', async () => {
    let show = () => {};
    const { transport, commandClient, pendingKeys } = setup(() => new Promise((resolve) => (show = resolve)));
    const outcome = commandClient.send(start, 'key-1');
    expect(pendingKeys()).toEqual(['key-1']);
    transport.requests[0]!.resolve({ ok: true, id: 'J-1' });
    await Promise.resolve();
    await Promise.resolve();
    expect(pendingKeys()).toEqual(['key-1']);
    show();
    expect(await outcome).toEqual({ kind: 'accepted', id: 'J-1' });
    expect(pendingKeys()).toEqual([]);
  });

  it('sends a command with the given key', async () => {
    const { transport, commandClient } = setup();
    const outcome = commandClient.send(start, 'key-1');
    expect(transport.requests[0]).toMatchObject({
      request: 'execute',
      params: { key: 'key-1', command: start },
    });
    transport.requests[0]!.resolve({ ok: true, id: 'J-1' });
    await outcome;
  });

  it('includes the operator if one is selected', () => {
    const transport = fakeTransport();
    const pendingCommands = createStore<PendingCommands>(() => ({ byKey: new Map() }));
    let operator = '';
    const commandClient = createCommandClient(
      transport,
      pendingCommands,
      () => Promise.resolve(),
      () => operator,
    );
    void commandClient.send(start, 'key-1');
    operator = 'Ada';
    void commandClient.send(start, 'key-2');
    expect(transport.requests.map(({ params }) => params)).toEqual([
      { key: 'key-1', command: start },
      { key: 'key-2', command: start, operator: 'Ada' },
    ]);
  });

  it('returns the refusal of a rejected command', async () => {
    const { transport, commandClient, pendingKeys } = setup();
    const refusal = { code: 'printerBusy', params: { printer: 'MK4S-1', job: 'J-2' } };
    const outcome = commandClient.send(start, 'key-1');
    transport.requests[0]!.resolve({ ok: false, refusal });
    expect(await outcome).toEqual({ kind: 'refused', refusal });
    expect(pendingKeys()).toEqual([]);
  });

  it.each<[ErrorCode, string]>([
    ['unavailable', 'unavailable'],
    ['unknownOutcome', 'unknown'],
    ['badRequest', 'failed'],
    ['internal', 'failed'],
  ])('maps %s to %s and clears the pending command', async (code, kind) => {
    const { transport, commandClient, pendingKeys } = setup();
    const outcome = commandClient.send(start, 'key-1');
    transport.requests[0]!.reject(new RequestFailure(code, 'command.id: is wrong'));
    expect(await outcome).toMatchObject({ kind });
    expect(pendingKeys()).toEqual([]);
  });

  it('leaves other pending commands alone', async () => {
    const { transport, commandClient, pendingKeys } = setup();
    const first = commandClient.send(start, 'key-1');
    void commandClient.send({ type: 'job.start', id: 'J-2' }, 'key-2');
    transport.requests[0]!.resolve({ ok: true, id: 'J-1' });
    await first;
    expect(pendingKeys()).toEqual(['key-2']);
  });
});

describe('pendingFor', () => {
  it('returns the latest command for a record type and id', () => {
    const finish: CommandInput = { type: 'job.finish', id: 'J-1' };
    const byKey = new Map<string, CommandInput>([
      ['1', start],
      ['2', finish],
      ['3', { type: 'printer.retire', id: 'J-1' }],
    ]);
    expect(pendingFor({ byKey }, 'job', 'J-1')).toBe(finish);
    expect(pendingFor({ byKey }, 'spool', 'J-1')).toBeUndefined();
    expect(pendingFor({ byKey }, 'job', 'J-2')).toBeUndefined();
  });

  it('finds commands inside a batch', () => {
    const commands = ['S-1', 'S-2'].map((id) => ({ type: 'spool.retire', id }) as const);
    const byKey = new Map<string, CommandInput>([['1', { type: 'batch', commands }]]);
    expect(pendingFor({ byKey }, 'spool', 'S-2')).toBe(commands[1]);
    expect(pendingFor({ byKey }, 'spool', 'S-3')).toBeUndefined();
    expect(pendingFor({ byKey }, 'job', 'S-2')).toBeUndefined();
  });
});

it('generates unique keys that the protocol accepts', () => {
  const keys = new Set(Array.from({ length: 1_000 }, newKey));
  expect(keys.size).toBe(1_000);
  for (const key of keys) expect(Requests.execute.params.shape.key.safeParse(key).success).toBe(true);
});
