/** Mutants of the print loop, the rules for attempts, and preflight. Its checks are repeated, so these break the shared rule. */
import type { Mutant } from './types.ts';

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
];
