/** Mutants of the print loop, the rules for attempts, usage, and preflight. Its checks are repeated, so these break the shared rule. */
import type { Mutant } from './types.ts';

/** One workstation, and one long outage. */
const SHORT_RUN = { foundAt: 2, steps: 120 };

export const PRINTER_MUTANTS: readonly Omit<Mutant, 'level'>[] = [
  {
    name: 'start-sent-again',
    rule: 'only the process that committed `starting` sends the start, once',
    caughtBy: /^double start/,
    file: 'printers/print-loop.ts',
    find: "      case 'lookUp':\n",
    replace: `      case 'lookUp':
        if (from === 'starting' && !memory.uploaded)
          await this.#requireDriver().start({
            name: fileName,
            plateIndex: print.plateIndex,
            trays: traysFor(print, this.#report),
          });\n`,
  },
  {
    name: 'start-on-occupied-plate',
    rule: 'nothing starts while the plate is recorded as occupied',
    caughtBy: /^occupied plate/,
    foundAt: 2,
    file: '../shared/domain/preflight/availability.ts',
    find: "if (state !== 'ready') blockers",
    replace: "if (state === 'maintenance') blockers",
  },
  {
    name: 'ending-applied-twice',
    rule: 'an ending is deducted once, however many workstations report it',
    caughtBy: /^double deduction/,
    foundAt: 1,
    file: '../shared/domain/prints/attempts.ts',
    find: '    const subject = subjectOf(draft, ending);\n',
    replace: `    const subject = subjectOf(draft, ending);
    const ended = draft.get('prints', ending.print);
    if (ended?.outcome === 'done') {
      const spool = draft.get('spools', ended.spool);
      draft.put('spools', { ...spool, remainingMg: spool.remainingMg - ended.usedMg });
      return accept(ended.id);
    }\n`,
  },
  {
    name: 'any-material-fits',
    rule: 'a tool gets the polymer that its file names',
    caughtBy: /^wrong material/,
    foundAt: 2,
    file: '../shared/domain/filaments/matching.ts',
    find: 'export const materialFamily = memoize((name): string => {',
    replace: "export const materialFamily = memoize((name): string => { return 'PLA';",
  },
  {
    name: 'any-colour-fits',
    rule: 'a tool gets the colour that its file names',
    caughtBy: /^wrong colour/,
    foundAt: 2,
    file: '../shared/domain/filaments/matching.ts',
    find: 'if (sameName(wanted, filament.colour)) return true;',
    replace: 'return true;',
  },
  {
    name: 'reported-nozzle-ignored',
    rule: 'the nozzle that a printer reports outranks its record',
    caughtBy: /^wrong nozzle/,
    foundAt: 2,
    file: '../shared/domain/preflight/compatibility.ts',
    find: 'reportedNozzles(requirements, need, printer, machine);',
    replace: 'null;',
  },
  {
    name: 'first-plate-started',
    rule: "the start names the job's plate of the file",
    caughtBy: /^wrong file/,
    foundAt: 2,
    file: 'printers/print-loop.ts',
    find: 'plateIndex: print.plateIndex ?? 1,',
    replace: 'plateIndex: 1,',
  },
  {
    name: 'lookalikes-trusted',
    rule: 'printers that cannot be told apart wait for a person after a restart or a gap',
    caughtBy: /^wrong machine/,
    foundAt: 2,
    file: '../shared/domain/printers/lookalikes.ts',
    find: 'setDoubt(draft, withLookalikes(draft, printer), null);',
    replace: 'return;',
  },
  {
    name: 'lease-never-lapses',
    rule: 'a confirmation or a Start lapses after a restart or a gap',
    caughtBy: /^part on the plate/,
    foundAt: 2,
    file: '../shared/domain/dispatch/rules.ts',
    find: "return confirmation.voided ?? (hasLapsed(confirmation, now) ? 'unobserved' : null);",
    replace: 'return null;',
  },
  {
    name: 'fault-not-latched',
    rule: 'a heater fault holds the printer until a person releases it',
    caughtBy: /^unreleased fault/,
    foundAt: 2,
    file: '../shared/domain/printers/faults.ts',
    find: "return edit(draft, 'printers', id, { fault: { kind, code, text } });",
    replace: 'return accept(id);',
  },
  {
    name: 'plan-booked',
    rule: 'a stopped print is charged as far as it got',
    caughtBy: /^wrong usage/,
    ...SHORT_RUN,
    file: 'printers/usage/ending.ts',
    find: "if (end?.kind === 'done') return { place: 1,",
    replace: 'if (end !== null) return { place: 1,',
  },
  {
    name: 'skipped-object-charged',
    rule: 'a skipped object takes no filament',
    caughtBy: /^wrong usage/,
    ...SHORT_RUN,
    file: 'printers/usage/plan.ts',
    find: 'extrudedMm(profile, from, to, skipped)',
    replace: 'extrudedMm(profile, from, to, [])',
  },
  {
    name: 'flow-ignored',
    rule: 'the flow that a person sets changes the usage',
    caughtBy: /^wrong usage/,
    ...SHORT_RUN,
    file: 'printers/usage/reading.ts',
    find: '[tool, mm * flow]',
    replace: '[tool, mm]',
  },
  {
    name: 'outside-print-dropped',
    rule: 'a run that only the history knows of is a print',
    caughtBy: /^run without a print/,
    ...SHORT_RUN,
    file: 'printers/usage/history-reader.ts',
    find: 'this.#unrecorded = found.reverse();',
    replace: 'this.#unrecorded = [];',
  },
  {
    name: 'history-doubled',
    rule: 'an entry of the history adds to the print of its run',
    caughtBy: /^print without a run/,
    ...SHORT_RUN,
    file: '../shared/domain/prints/outside.ts',
    find: 'const known = findPrint(draft, id, sighting, at);',
    replace: 'const known = sighting.historyKey ? undefined : findPrint(draft, id, sighting, at);',
  },
  {
    name: 'report-and-reading-added',
    rule: 'a Spoolman report and a reading never both count',
    caughtBy: /^double deduction/,
    ...SHORT_RUN,
    file: '../shared/domain/prints/claims.ts',
    find: 'for (const report of print.reports.spools) refund(draft, print, report);',
    replace: '',
  },
  {
    name: 'unknown-booked-as-zero',
    rule: 'a print whose end nobody saw gets an estimate, and asks',
    caughtBy: /^wrong usage/,
    ...SHORT_RUN,
    file: '../shared/domain/prints/checkpoint.ts',
    find: 'if (reading === null || !isDone) return reading;',
    replace:
      "if (reading === null) return null; if (!isDone) return { ...reading, usage: reading.usage.map((one) => ({ ...one, usedMg: 0, source: 'computed' })) };",
  },
  {
    name: 'wall-clock-as-duration',
    rule: 'a duration comes from the printer or a monotonic clock',
    caughtBy: /^wrong duration/,
    ...SHORT_RUN,
    file: '../shared/domain/prints/handlers.ts',
    find: 'const duration = reading?.duration ??',
    replace:
      "const duration = { seconds: Math.max(0, Math.round((draft.at - print.startedAt) / 1_000)), source: 'measured' } ??",
  },
];
