/** Opens a fixture with today's build, the way that a user would. */
import { readFileSync } from 'node:fs';
import { mkdtempDisposable } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { vi } from 'vitest';
import * as model from '#shared/domain/model.ts';
import { StateMachine } from '../../cluster/replica/state-machine/state-machine.ts';
import type { StartupMode } from '../../node/config/startup-mode.ts';
import { freePorts } from '../support/free-ports.ts';
import { startInProcess } from '../support/in-process.ts';
import { until } from '../support/until.ts';
import { extract, type Fields, type Fixture, KEYS, unzip } from './fixtures.ts';
import { recordsOf } from './records.ts';
import { refuseConnections } from './refuse-connections.ts';
import { ShopApi } from './shop-api.ts';

/** Sessions expire and orders become late, so the clock continues from the fixture's time. */
function setClock(at: number) {
  const start = performance.now();
  return vi.spyOn(Date, 'now').mockImplementation(() => at + Math.round(performance.now() - start));
}

/** A workstation writes as soon as it starts, so this copies the records just before the first new entry. */
function captureRecords(index: number, onRecords: (records: Record<string, Fields[]>) => void) {
  const apply = Reflect.get(StateMachine.prototype, 'apply');
  return vi.spyOn(StateMachine.prototype, 'apply').mockImplementation(function (this: StateMachine, entry) {
    if (this.index === index) onRecords(recordsOf(this.shop, model));
    return apply.call(this, entry);
  });
}

export async function openFixture({ kind, path, at, stored }: Fixture) {
  await using cleanups = new AsyncDisposableStack();
  const { path: directory } = cleanups.use(await mkdtempDisposable(join(tmpdir(), 'printraft-released-')));
  const ports = await freePorts(2);
  let records: Record<string, Fields[]> = {};
  cleanups.use(refuseConnections(ports));
  cleanups.use(setClock(at));
  if (stored) cleanups.use(captureRecords(stored.index, (captured) => (records = captured)));

  async function start(mode?: StartupMode) {
    const node = await startInProcess(directory, mode, ports);
    const api = new ShopApi(node.url, readFileSync(join(directory, 'api-token'), 'utf8').trim());
    return { node, api };
  }
  const modes = {
    folder: { kind: 'resume' },
    backup: { kind: 'restore', path, passphrase: KEYS.passphrase, name: 'Office' },
    exports: { kind: 'create', shop: 'Shop', name: 'Office' },
  } as const;
  if (kind === 'folder') extract(path, directory);
  let running = await start(modes[kind]);
  cleanups.defer(() => running.node.stop());
  const ready = () => until('the shop accepts changes', () => running.api.isWritable());
  await ready();
  if (kind === 'exports') await running.api.importAll(unzip(path));

  const open = cleanups.move();
  return {
    directory,
    /** The records as they were opened. */
    records,
    /** Acts as the computer's owner. */
    api: running.api,
    get workstation() {
      return running.node.workstation;
    },
    async restart() {
      await running.node.stop();
      running = await start();
      await ready();
    },
    close: () => open.disposeAsync(),
  };
}
export type OpenFixture = Awaited<ReturnType<typeof openFixture>>;
