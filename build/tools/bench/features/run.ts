/** Runs the features in one shop on one checkout. */
import { errorMessage } from '#shared/contract/error-message.ts';
import { median } from '#electron/test/support/statistics.ts';
import { sumBy } from '#shared/lib/arrays.ts';
import { Refused } from './api.ts';
import type { Feature } from './features.ts';
import { type Figures, measure, settle } from './measure.ts';
import type { Shape } from './shops.ts';
import type { Context, Step } from './step.ts';
import { openWindow, type Window } from './window.ts';
import { startWorkstation } from './workstation.ts';

/** A cheap action is repeated, for a median. */
const ROUNDS = 3;
const ENOUGH_MS = 500;
/** Its stall is the longest after the first answer. */
export const START = 'Start';

type Run = Readonly<{
  checkout: string;
  /** A copy of the shop, which the run changes. */
  directory: string;
  shape: Shape;
  /** Whether a feature that fails stays blank, because an earlier checkout may lack it or be too slow. */
  mayLack: boolean;
  /** The start of the path of each CPU profile, if they are wanted. */
  profiles: string | undefined;
  record: (name: string, figures: Figures) => void;
}>;

async function repeat(measureOnce: () => Promise<Figures>, limit: number): Promise<Figures> {
  const rounds: Figures[] = [];
  while (rounds.length < limit && sumBy(rounds, 'cpuMs') < ENOUGH_MS) rounds.push(await measureOnce());
  return {
    ...rounds.at(-1),
    cpuMs: median(rounds.map(({ cpuMs }) => cpuMs)),
    stallMs: Math.max(...rounds.map(({ stallMs }) => stallMs)),
  };
}

export async function runFeatures(
  { checkout, directory, shape, mayLack, profiles, record }: Run,
  features: readonly Feature[],
  timesStart: boolean,
): Promise<void> {
  if (timesStart) {
    // The first start may convert the folder.
    await using first = await startWorkstation(checkout, directory);
    await settle(first);
  }
  await using workstation = await startWorkstation(checkout, directory);
  await workstation.read();
  await workstation.api.send('PATCH', '/backups', { enabled: false });
  const start = await settle(workstation);
  if (timesStart) record(START, start);

  let count = 0;
  const context: Context = { ...workstation, shape, next: () => ++count };
  const done = new Map<Step, Promise<unknown>>();
  const runOnce = (step: Step) =>
    done.getOrInsertComputed(step, () => step(context).then(() => settle(workstation)));
  let window: Window | undefined;
  const closeWindow = async () => {
    await window?.[Symbol.asyncDispose]();
    window = undefined;
  };

  async function profiled(name: string, work: () => Promise<Figures>): Promise<Figures> {
    if (profiles === undefined) return work();
    const stem = `${profiles}-${name.replaceAll(/\W+/g, '-')}`;
    const savers = [
      await workstation.profile(`${stem}.cpuprofile`),
      await window?.profile(`${stem}-page.cpuprofile`),
    ];
    const figures = await work();
    for (const save of savers) await save?.();
    return figures;
  }

  async function measureFeature(feature: Feature): Promise<Figures> {
    if (feature.needs) await runOnce(feature.needs);
    if ('run' in feature) {
      // An open window would add its own requests.
      await closeWindow();
      const figures = await profiled(feature.name, () =>
        repeat(() => measure(() => feature.run(context), workstation), feature.once ? 1 : ROUNDS),
      );
      done.set(feature.run, Promise.resolve());
      return figures;
    }
    const page = (window ??= await openWindow(workstation.url));
    if (feature.from !== null) await page.show(feature.from);
    await settle(workstation, page);
    return profiled(feature.name, () => measure(() => feature.show(page, context), workstation, page));
  }

  try {
    for (const feature of features)
      await measureFeature(feature).then(
        (figures) => record(feature.name, figures),
        (error: unknown) => {
          if (!mayLack) throw error;
          if (!(error instanceof Refused)) console.error(`${feature.name}: ${errorMessage(error)}`);
        },
      );
  } finally {
    await closeWindow();
  }
}
