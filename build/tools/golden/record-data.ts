/** Records a data directory and command logs, for later builds to match. */
import { cp, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { Readable } from 'node:stream';
import type { Workstation } from '#electron/api/workstation-interface.ts';
import { digest, PasswordHasher } from '#electron/http/auth/hashing.ts';
import { MEMBER_PARTS } from '#electron/node/data-dir/archive.ts';
import { examples } from '#electron/http/v2/examples.ts';
import { writeSnapshot } from '#electron/cluster/replica/snapshots/snapshots.ts';
import { replay, writeLogs } from '#electron/test/golden/command-logs.ts';
import { GOLDEN, GOLDEN_DIR, withState } from '#electron/test/golden/golden-data.ts';
import { startInProcess } from '#electron/test/support/in-process.ts';
import { fetchAsOwner } from '#electron/test/support/owner.ts';
import { until } from '#electron/test/support/until.ts';
import type { CommandResult } from '#shared/domain/results.ts';
import { RECENT_JOBS } from '#shared/domain/state/archive-append.ts';
import { token, user } from '#shared/domain/testing/people.ts';
import { job, printer, spool } from '#shared/domain/testing/shop-fixture.ts';
import { captureLogs } from './capture.ts';

async function must(pending: Promise<CommandResult>): Promise<void> {
  const result = await pending;
  if (!result.ok) throw new Error(`A command was refused: ${JSON.stringify(result.refusal)}`);
}

/** The OpenAPI examples cover every public command. */
async function sendExamples(url: string): Promise<void> {
  for (const { name, summary, method, path, params, query, body, status } of examples()) {
    if (method === 'GET') continue;
    const target = `${url}${path.replace(/:id|\{id\}/, params.id ?? '')}?${new URLSearchParams(query).toString()}`;
    const response = await fetchAsOwner(target, {
      method,
      headers: {
        'idempotency-key': `golden-${name}`,
        'content-type': typeof body === 'string' ? 'application/octet-stream' : 'application/json',
      },
      body: typeof body === 'string' ? body : JSON.stringify(body),
    });
    if (response.status !== status) throw new Error(`${summary} ${await response.text()}`);
  }
}

async function print(workstation: Workstation, id: string): Promise<void> {
  await must(workstation.execute(job(id, { customer: 'Müller' }), { key: id }));
  await must(workstation.execute({ type: 'job.start', id, printer: 'manual', spool: 'black' }));
  await must(workstation.execute({ type: 'job.finish', id }));
  await must(workstation.execute({ type: 'printer.clear', id: 'manual' }));
}

async function fill(workstation: Workstation, url: string): Promise<void> {
  await sendExamples(url);
  for (const command of [printer('manual'), printer('connected'), spool('black')])
    await must(workstation.execute(command));
  await print(workstation, 'archived');
  const ids = Array.from({ length: RECENT_JOBS }, (_, n) => `old-${n}`);
  for (const id of ids) {
    await must(workstation.execute(job(id)));
    await must(workstation.execute({ type: 'job.cancel', id }));
  }
  await workstation.library.add('golden.gcode', Readable.from([Buffer.from(GOLDEN.gcode)]));
  await must(workstation.request('setSecret', { name: 'golden', value: GOLDEN.secret }));
  await must(
    workstation.request('setConnection', {
      printer: 'connected',
      connection: {
        kind: 'moonraker',
        url: 'http://127.0.0.1:9',
        secret: GOLDEN.secret,
      },
    }),
  );
  const passwordHash = await new PasswordHasher().hash(GOLDEN.password);
  await must(workstation.execute({ ...user('Ada', 'admin'), passwordHash }));
  await must(workstation.execute({ ...token('Script', 'operator'), tokenHash: digest(GOLDEN.token) }));
}

async function run(directory: string, work: typeof fill): Promise<void> {
  const node = await startInProcess(directory, { kind: 'create', shop: 'Golden', name: 'Office' });
  try {
    await until('a leader', () => node.workstation.health().mode === 'standalone');
    await work(node.workstation, node.url);
  } finally {
    await node.stop();
  }
}

/** Replaces the golden data. */
export async function recordData(): Promise<void> {
  const directory = await mkdtemp(join(tmpdir(), 'printraft-golden-'));
  try {
    const logs = await captureLogs();
    await run(directory, fill);
    // The log is kept whole, so that the test can also replay it from the start.
    await withState(directory, (machine, storage) => writeSnapshot(storage, machine.freeze(), () => true));
    await run(directory, (workstation) => print(workstation, 'tail'));
    const stateDigest = await withState(directory, (machine) => machine.digest);
    await rm(GOLDEN_DIR, { recursive: true, force: true });
    for (const part of MEMBER_PARTS)
      await cp(join(directory, part), join(GOLDEN_DIR, 'data', part), {
        recursive: true,
        filter: (path) => basename(path) !== 'reserve',
      });
    await writeFile(join(GOLDEN_DIR, 'digest.txt'), stateDigest);
    await writeLogs(logs.map((log) => ({ ...log, result: replay(log).result })));
  } finally {
    await rm(directory, { recursive: true, force: true });
  }
}
