/** Formats refusals, mismatches and product names using the catalogue in `shared/i18n/`. */
import type { Refusal, RefusalCode } from '../domain/answers.ts';
import type { Misfit, MisfitCode } from '../domain/fit.ts';
import type { Filament, Job } from '../domain/model.ts';
import type { Words } from '../words/words.ts';

type Params<C extends RefusalCode> = Extract<Refusal, { code: C }>['params'];

/** Clamps to zero, because a weighing can make the free amount negative. */
const free = ({ grams }: Words, mg: number) => grams(Math.max(0, mg));

const SENTENCES: { [C in RefusalCode]: (words: Words, params: Params<C>) => string } = {
  duplicateId: ({ t }, { kind, id }) => t('refusals.duplicateId', { a: t(`kinds.a.${kind}`), id }),
  notFound: ({ t }, { kind, id }) => t('refusals.notFound', { no: t(`kinds.no.${kind}`), id }),
  retired: ({ t }, { kind, id }) => t('refusals.retired', { the: t(`kinds.the.${kind}`), id }),
  notRetired: ({ t }, { kind, id }) => t('refusals.notRetired', { the: t(`kinds.the.${kind}`), id }),
  duplicateProduct: ({ t }, { id }) => t('refusals.duplicateProduct', { id }),
  inUse: ({ t }, { kind, id, by }) => t(`refusals.inUse.${by}`, { the: t(`kinds.the.${kind}`), id }),
  insufficientFilament: (words, { spool, availableMg, requiredMg }) =>
    words.t('refusals.insufficientFilament', {
      spool,
      available: free(words, availableMg),
      required: words.grams(requiredMg),
    }),
  insufficientStock: (words, { material, colour, availableMg, requiredMg }) =>
    words.t('refusals.insufficientStock', {
      product: [material, colour].filter((word) => word !== '').join(' '),
      available: free(words, availableMg),
      required: words.grams(requiredMg),
    }),
  printerBusy: ({ t }, { printer, job }) => t('refusals.printerBusy', { printer, job }),
  invalidTransition: ({ t }, { job, from, to }) =>
    from === to
      ? from === 'Queued'
        ? t('refusals.notPrinting', { job })
        : t('refusals.already', { job, from: t(`kinds.status.${from}`) })
      : t('refusals.invalidTransition', {
          job,
          from: t(`kinds.status.${from}`),
          to: t(`kinds.status.${to}`),
        }),
  unchosen: ({ t }, { job, what }) => t('refusals.unchosen', { job, which: t(`kinds.which.${what}`) }),
  notOfJob: ({ t }, { job, kind, id }) =>
    kind === 'print'
      ? t('refusals.noPrintOfJob', { id, job })
      : t('refusals.notOfJob', { job, another: t(`kinds.another.${kind}`), id }),
  doesNotFit: (words, { job, printer, reasons }) =>
    words.t('refusals.doesNotFit', {
      job,
      printer,
      reasons: reasons.map((reason) => misfitWords(words, reason)).join(' · '),
    }),
  held: ({ t }, { job }) => t('refusals.held', { job }),
  over: ({ t }, { job }) => t('refusals.over', { job }),
  running: ({ t }, { job }) => t('refusals.running', { job }),
  tooFewCopies: ({ t, number }, { job, copies }) =>
    t('refusals.tooFewCopies', { job, copies: number(copies) }),
  tooManySpoolChanges: ({ t, number }, { job, changes }) =>
    t('refusals.tooManySpoolChanges', { job, changes: number(changes) }),
  noMaterial: ({ t }) => t('refusals.noMaterial'),
  slotTaken: ({ t }, { printer, slot, spool }) => t('refusals.slotTaken', { printer, slot, spool }),
  noSuchSlot: ({ t }, { printer, slots }) => t('refusals.noSuchSlot', { printer, count: slots }),
  printing: ({ t }, { kind, id }) => t('refusals.printing', { the: t(`kinds.the.${kind}`), id }),
  plateClear: ({ t }, { printer }) => t('refusals.plateClear', { printer }),
  reelUnknown: ({ t }, { spool }) => t('refusals.reelUnknown', { spool }),
  underReel: ({ t, grams }, { spool, emptyReelMg }) =>
    t('refusals.underReel', { spool, reel: grams(emptyReelMg) }),
  oneWeight: ({ t }, { spool }) => t('refusals.oneWeight', { spool }),
  oneId: ({ t, number }, { count }) => t('refusals.oneId', { spools: number(count) }),
  notInQueue: ({ t }, { job }) => t('refusals.notInQueue', { job }),
  notUndoable: ({ t }) => t('refusals.notUndoable'),
  changedSince: ({ t }, { kind, id }) => t('refusals.changedSince', { the: t(`kinds.the.${kind}`), id }),
  inBatch: (words, { at, refusal }) =>
    words.t('refusals.inBatch', { number: words.number(at + 1), why: sentence(words, refusal) }),
  tooNew: ({ t }) => t('refusals.tooNew'),
  unreadable: ({ t }) => t('refusals.unreadable'),
};

const REASONS: { [C in MisfitCode]: (words: Words, misfit: Extract<Misfit, { code: C }>) => string } = {
  otherPrinter: ({ t }, { printer }) => t('misfits.otherPrinter', { printer }),
  busy: ({ t }) => t('misfits.busy'),
  plate: ({ t }) => t('misfits.plate'),
  maintenance: ({ t }) => t('misfits.maintenance'),
  retired: ({ t }) => t('misfits.retired'),
  nozzle: ({ t, number, millimetres }, { wantsUm, hasUm }) =>
    t('misfits.nozzle', {
      wants: millimetres(wantsUm),
      has: `${hasUm.map((um) => number(um / 1_000)).join(', ')} mm`,
    }),
  plateType: ({ t }, { wants, has }) => t('misfits.plateType', { wants, has }),
  volume: ({ t }, { axis, wantsMm, hasMm }) =>
    t(`misfits.volume.${axis}`, { wants: String(wantsMm), has: String(hasMm) }),
  tag: ({ t }, { wants }) => t('misfits.tag', { wants }),
  notAllowed: ({ t }, { material }) => t('misfits.notAllowed', { material }),
  noPrinter: ({ t }) => t('misfits.noPrinter'),
  noSpool: ({ t }) => t('misfits.noSpool'),
  otherSpool: ({ t }, { spool }) => t('misfits.otherSpool', { spool }),
  material: ({ t }, { wants, has }) => t('misfits.material', { wants, has }),
  colour: ({ t }, { wants, has }) => t('misfits.colour', { wants, has }),
  grams: ({ t, grams }, { wantsMg, freeMg }) =>
    t('misfits.grams', { wants: grams(wantsMg), free: grams(freeMg) }),
  spoolElsewhere: ({ t }, { printer }) => t('misfits.spoolElsewhere', { printer }),
};

/** Formats a reason why a job does not fit, as a sentence fragment. */
export function misfitWords(words: Words, misfit: Misfit): string {
  // See the cast in `formatRefusal`.
  return (REASONS[misfit.code] as (words: Words, misfit: Misfit) => string)(words, misfit);
}

/** Returns a sentence explaining why a command was refused. */
export function sentence(words: Words, refusal: Refusal): string {
  // Each code is paired with its parameters, but TypeScript cannot correlate them across a union.
  const say = SENTENCES[refusal.code] as (words: Words, params: Refusal['params']) => string;
  return say(words, refusal.params);
}

/** Returns the job's spool id if it has one, otherwise its material and colour: `PETG Orange`. */
export function asksWords({ spool, material, colour }: Pick<Job, 'spool' | 'material' | 'colour'>): string {
  if (spool !== null) return spool;
  return [material, colour].filter((word) => word !== null).join(' ');
}

/** For example `Prusament PLA Galaxy Black`. */
export function productName({
  maker,
  material,
  colour,
}: Pick<Filament, 'maker' | 'material' | 'colour'>): string {
  return [maker, material, colour].filter((part) => part !== '').join(' ');
}
