/** Books format 1's prints, so that reports show the figures that they showed then. */
import type { Job, Print, PrintMaterial, Shop } from '#shared/domain/model.ts';
import { durationByClock, printingSince } from '#shared/domain/prints/duration.ts';
import type { BookedFigure, Source } from '#shared/domain/prints/usage-schema.ts';
import { isUndoneStart } from '#shared/domain/prints/lookup.ts';
import { centsPerKgOf, ratesOf } from '#shared/domain/prints/prices.ts';
import { usageQuestions } from '#shared/domain/prints/questions.ts';
import { withReport } from '#shared/domain/prints/reports.ts';
import { summarise, usageBySpool, weighedMg } from '#shared/domain/prints/usage.ts';
import { settingsOf } from '#shared/domain/settings/schema.ts';
import { extend, upgraded } from './shapes.ts';

/** The converted records that a print refers to. `jobs` includes the archived ones. */
export type PrintContext = Pick<Shop, 'settings' | 'filaments' | 'spools' | 'printers' | 'tokens' | 'jobs'>;

/** Format 1 priced every print at the current prices, so those are the ones that it keeps. Throws if it is not valid. */
export function convertPrint(old: unknown, shop: PrintContext): Print {
  const print = upgraded('prints', old, { attempt: (attempt) => extend(attempt, { accepted: [] }) });
  if (print.endedAt === null) return withReportsApart(print, shop);
  if (isUndoneStart(print)) return print;
  const booked = {
    ...print,
    usage: print.materials.flatMap((material) => figuresOf(print, material, shop)),
    duration: durationOf(print, shop.jobs.get(print.job ?? ''), print.endedAt),
    rates: ratesOf(shop.printers.get(print.printer), settingsOf(shop)),
    timeZone: settingsOf(shop).timeZone,
  };
  // As with an imported history, nobody is asked to check prints that are long over.
  return { ...booked, reviewed: usageQuestions(booked).length > 0 };
}

/**
 * Format 1 added what Spoolman clients reported to a running print's usage. Left there, the later reports would be taken
 * for the whole print.
 */
function withReportsApart(print: Print, { spools }: PrintContext): Print {
  let reported = print;
  const materials = print.materials.map((material) => {
    const { spool, usedMg } = material;
    const at = spools.get(spool)?.spoolman.lastUsedAt ?? null;
    const mg = weighedMg(material);
    if (at === null || at < print.startedAt || mg === 0) return material;
    reported = withReport(reported, { spool, at, usedMg: mg, deductedMg: mg });
    return { ...material, usedMg: usedMg - mg };
  });
  if (reported === print) return print;
  return { ...print, ...summarise(materials), reports: { ...reported.reports, cameWhileRunning: true } };
}

/** Format 1 counted no time if the clock had been set back. */
const durationOf = (print: Print, job: Job | undefined, endedAt: number) =>
  durationByClock(print, job, Math.max(printingSince(print), endedAt));

function figuresOf(print: Print, material: PrintMaterial, shop: PrintContext): BookedFigure[] {
  const { tool, slot, earlier } = material;
  return usageBySpool({ materials: [material] }).map(({ spool: id, usedMg }, position) => {
    const spool = shop.spools.get(id);
    const filament = shop.filaments.get(spool?.filament ?? '');
    return {
      tool,
      slot: position < earlier.length ? null : slot,
      spool: spool?.id ?? null,
      usedMg,
      source: sourceOf(print, material, shop),
      centsPerKg: centsPerKgOf(spool, filament),
      material: filament?.material ?? '',
    };
  });
}

/**
 * Format 1 did not store it. An amount that a printer may have measured, or that may be a guess, gets the source that
 * claims least without counting as missing.
 */
function sourceOf({ outcome, attempt, printer }: Print, material: PrintMaterial, shop: PrintContext): Source {
  const { usedMg, weightMg, earlier } = material;
  if (outcome === 'done' && !attempt?.reason && usedMg === weightMg && earlier.length === 0)
    return 'computed';
  const hasSpoolmanClient = [...shop.tokens.values()].some((token) => token.printer === printer);
  return attempt === null && usedMg > 0 && !hasSpoolmanClient ? 'entered' : 'estimated';
}
