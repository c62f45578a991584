/**
 * `npm run bench [-- --against-etcd] [--rounds N] [--json] [PART…]`: how fast a shop of three workstations is, each a
 * process of its own, with TLS between them and every write on the disks of a majority. See docs/performance.md.
 */
import { cpus, release, totalmem } from 'node:os';
import { inspect, parseArgs } from 'node:util';
import { z } from 'zod';
import { calm } from './calm.ts';
import { failover } from './failover.ts';
import { floor } from './floor/floor.ts';
import { growth } from './growth.ts';
import { jobs } from './jobs.ts';
import { leaveNothing } from './leave-nothing.ts';
import { loop } from './loop.ts';
import { million } from './million.ts';
import { misfortune } from './misfortune/misfortune.ts';
import type { Part, Result } from './part.ts';
import { rest } from './rest.ts';
import { run } from './run.ts';
import { size } from './size.ts';
import { soak } from './soak.ts';
import { throughput } from './throughput.ts';
import { tables } from './words.ts';

const PARTS: readonly Part[] = [
  throughput,
  floor,
  failover,
  calm,
  misfortune,
  growth,
  jobs,
  size,
  loop,
  million,
  rest,
  soak,
];

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    'against-etcd': { type: 'boolean', default: false },
    rounds: { type: 'string', default: '3' },
    json: { type: 'boolean', default: false },
  },
});
const rounds = z.coerce.number().int().min(1).max(100).safeParse(values.rounds);
const unknown = positionals.filter((name) => !PARTS.some((part) => part.name === name));
if (!rounds.success) fail('--rounds takes a number from 1 to 100.');
else if (unknown.length > 0)
  fail(`there is no part ${unknown.join(', ')}; there are ${PARTS.map(({ name }) => name).join(', ')}.`);
else {
  leaveNothing();
  const [cpu] = cpus();
  const machine = [
    `${cpus().length} × ${cpu?.model.trim() ?? 'unknown processor'}, ${Math.round(totalmem() / 2 ** 30)} GB`,
    `${process.platform} ${release()}, Node ${process.version}, ${rounds.data} rounds`,
  ];
  const asked = { rounds: rounds.data, againstEtcd: values['against-etcd'] };
  const chosen = PARTS.filter(({ name, onlyByName }) =>
    positionals.length === 0 ? onlyByName !== true : positionals.includes(name),
  );
  const say = (text: string) => void process.stdout.write(`${text}\n`);
  if (!values.json) say(machine.join('\n'));
  const results: Result[] = [];
  for await (const { results: measured, failure } of run(chosen, asked)) {
    results.push(...measured);
    if (!values.json) say(`\n${tables(measured)}`);
    if (failure === undefined) continue;
    process.stderr.write(`bench: ${inspect(failure.cause)}\n`);
    process.exitCode = 1;
  }
  if (values.json) say(JSON.stringify({ machine, results }, null, 2));
  // What was written has to leave first.
  process.stdout.write('', () => process.exit());
}

function fail(sentence: string): never {
  process.stderr.write(`bench: ${sentence}\n`);
  process.exit(1);
}
