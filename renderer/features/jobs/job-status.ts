/** What a waiting job is waiting for, in a few words. */
import { formatBlockers, formatMaterial } from '#shared/contract/blocker-messages.ts';
import { formatObstacle } from '#shared/dispatch/messages.ts';
import type { Outlook } from '#shared/dispatch/outlook.ts';
import { awaitsApproval, isCovered } from '#shared/domain/jobs/schema.ts';
import type { Job, Shop } from '#shared/domain/model.ts';
import { needsLoading } from '#shared/domain/preflight/blockers.ts';
import type { Translator } from '#shared/i18n/translator.ts';
import { distinct } from '#shared/lib/arrays.ts';
import { countAutomatic } from '../dispatch/selectors.ts';
import type { StartOption } from './queue-selectors.ts';
import { needsLoad } from './start-plan.ts';
import type { Blocker } from '#shared/domain/preflight/schema.ts';
import { joinFacts } from '#shared/i18n/bidi.ts';

/** `detail` may be empty. Trouble is red, and a task is amber. */
export type Waiting = Readonly<{
  text: string;
  detail: string;
  tone: 'trouble' | 'task' | 'ready' | 'quiet';
}>;

/** The last of the plates that a job waits for. */
export function coveringPrint({ prints }: Pick<Shop, 'prints'>, { coveredBy }: Job) {
  const all = coveredBy.flatMap((id) => prints.get(id) ?? []);
  return all.findLast(({ outcome }) => outcome === 'running') ?? all.at(-1);
}

/**
 * @param outlook null until the forecast knows the job
 * @param start how it would start on a free printer, if the planner gives it one next
 * @param lacks what would still keep it from starting by itself on the printer that has it next
 * @param free the printer on which a person could start it out of turn
 */
export function waitingFor(
  translator: Translator,
  shop: Pick<Shop, 'printers' | 'prints' | 'spools' | 'filaments'>,
  job: Job,
  outlook: Pick<Outlook, 'obstacle' | 'next'> | null,
  start: StartOption | null,
  lacks: readonly Blocker[] = [],
  free: string | null = null,
): Waiting {
  const { t, andList } = translator;
  const { obstacle = null, next = null } = outlook ?? {};
  const say = (tone: Waiting['tone'], text: string, detail = ''): Waiting => ({ text, detail, tone });
  // The records come first, since the forecast lags behind them.
  if (awaitsApproval(job)) return say('task', t('account.approval.pending'));
  if (isCovered(job)) {
    const print = coveringPrint(shop, job);
    if (print === undefined) return say('quiet', t('jobs.status.covered'));
    const { printer, outcome } = print;
    return outcome === 'running'
      ? say('quiet', t('jobs.status.shares', { printer }))
      : say('task', t('jobs.status.plate', { printer }));
  }
  if (job.held && obstacle?.code !== 'failedStarts') return say('task', t('jobs.onHold'));
  if (obstacle?.code === (job.held ? 'failedStarts' : 'blocked'))
    return say('trouble', formatObstacle(translator, obstacle));
  const lacking = formatBlockers(translator, lacks);
  if (start?.printer) {
    const { printer, spools, blockers, blocked, clearPlate, substitution } = start;
    const filamentsOn = (mapped: typeof spools) =>
      mapped.flatMap(({ spool }) => shop.filaments.get(shop.spools.get(spool)?.filament) ?? []);
    const toLoad = filamentsOn(
      spools.filter((assignment) => needsLoad(assignment) && !start.toLink.includes(assignment.tool)),
    );
    const filament = andList(distinct(toLoad.map((needed) => formatMaterial(translator, needed))));
    const isFixedByLoading = filament !== '' && start.toLink.length === 0 && blockers.every(needsLoading);
    if (blocked !== '' && !isFixedByLoading)
      return say('task', t('jobs.status.printer', { printer }), blocked);
    const steps = [
      filament !== '' && t('jobs.status.load', { printer, filament }),
      clearPlate && t('jobs.status.plate', { printer }),
    ];
    const [step = t('jobs.status.printer', { printer }), ...later] = steps.filter((text) => text !== false);
    if (filament !== '' || clearPlate || lacking !== '')
      return say('task', step, joinFacts(...later, lacking, substitution));
    const colours = distinct(filamentsOn(spools).map(({ colour }) => formatMaterial(translator, { colour })));
    return say(
      'ready',
      [t('jobs.status.ready', { printer }), ...colours].filter(Boolean).join(', '),
      substitution,
    );
  }
  if (next === null) return say('quiet', t(obstacle ? 'jobs.status.anyPrinter' : 'jobs.filters.Queued'));
  if (lacking !== '') return say('task', t('jobs.status.printer', { printer: next.printer }), lacking);
  if (free !== null)
    return say(
      'quiet',
      t('jobs.status.later', { printer: next.printer }),
      free === next.printer ? '' : t('jobs.status.free', { printer: free }),
    );
  // In a shop without automatic dispatch, every job is started by hand.
  const byHand = next.byHand && countAutomatic(shop.printers) > 0;
  return say(
    'quiet',
    t('jobs.status.printer', { printer: next.printer }),
    byHand ? t('jobs.status.byHand') : '',
  );
}
