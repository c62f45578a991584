/**
 * `npm run bench [-- --against-etcd] [--rounds N] [--json] [PART… | all]`: how fast a shop of three workstations is, each a
 * process of its own, with TLS between them and every write on the disks of a majority. See docs/performance.md.
 */
import { cpus, release, totalmem } from 'node:os';
import { inspect } from 'node:util';
import { UsageError } from '../../electron/flags.ts';
import { calm } from './calm.ts';
import { failover } from './failover.ts';
import { floor } from './floor/floor.ts';
import { growth } from './growth.ts';
import { jobs } from './jobs.ts';
import { leaveNothing } from './leave-nothing.ts';
import { loop } from './loop.ts';
import { million } from './million.ts';
import { misfortune } from './misfortune/misfortune.ts';
import { overload } from './misfortune/overload.ts';
import { slowLine } from './misfortune/slow-line.ts';
import { verdictOf } from './musts.ts';
import { beginning, type Options, readOptions, usage } from './options.ts';
import type { Part, Result } from './part.ts';
import { rest } from './rest.ts';
import { run } from './run.ts';
import { size } from './size.ts';
import { soak } from './soak.ts';
import { throughput } from './throughput.ts';
import { summary, tables } from './words.ts';

const PARTS: readonly Part[] = [
  throughput,
  floor,
  failover,
  calm,
  misfortune,
  overload,
  slowLine,
  growth,
  jobs,
  size,
  loop,
  million,
  rest,
  soak,
];

const say = (text: string) => void process.stdout.write(`${text}\n`);
/** Beside the figures, so that what is redirected holds only those. */
const remark = (text: string) => void process.stderr.write(`${text}\n`);

try {
  const options = readOptions(process.argv.slice(2), PARTS);
  if (options === 'help') say(usage(PARTS));
  else await bench(options);
} catch (cause) {
  if (!(cause instanceof UsageError)) throw cause;
  remark(`bench: ${cause.message}`);
  process.exitCode = 1;
}
// What was written has to leave first.
process.stdout.write('', () => process.exit());

async function bench({ parts, asked, json }: Options): Promise<void> {
  leaveNothing();
  const [cpu] = cpus();
  const machine = [
    `${cpus().length} × ${cpu?.model.trim() ?? 'unknown processor'}, ${Math.round(totalmem() / 2 ** 30)} GB`,
    `${process.platform} ${release()}, Node ${process.version}, ${asked.rounds} rounds`,
  ];
  if (!json) say(machine.join('\n'));
  const results: Result[] = [];
  const begins = (part: Part) => remark(`\n${beginning(part, parts)}`);
  for await (const { results: measured, failure } of run(parts, asked, begins)) {
    results.push(...measured);
    if (!json) say(`\n${tables(measured)}`);
    if (failure === undefined) continue;
    remark(`bench: ${inspect(failure.cause)}`);
    process.exitCode = 1;
  }
  const judged = results.map((result) => ({ ...result, verdict: verdictOf(result) }));
  say(json ? JSON.stringify({ machine, results: judged }, null, 2) : `\n${summary(results)}`);
  const others = PARTS.filter((part) => !parts.includes(part)).map(({ name }) => name);
  if (others.length > 0)
    remark(`\nNot run, and so not judged: ${others.join(', ')} (npm run bench -- --help).`);
}
