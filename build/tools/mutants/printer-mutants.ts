/** Mutants of the print loop and of the rules for attempts. */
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
          await this.#requireDriver().start({ name: fileName, plateIndex: 1, trays: [] });\n`,
  },
  {
    name: 'start-on-occupied-plate',
    rule: 'the plate is checked again when `starting` is committed',
    caughtBy: /^occupied plate/,
    file: '../shared/domain/prints/attempts.ts',
    find: 'if (reasons.length > 0)',
    replace: "if (reasons.some(({ code }) => code !== 'plate'))",
  },
  {
    name: 'ending-applied-twice',
    rule: 'an ending is deducted once, however many workstations report it',
    caughtBy: /^double deduction/,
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
];
