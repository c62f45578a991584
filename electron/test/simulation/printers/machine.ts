import type { DriverKind } from '../../../../shared/drivers/manifests.ts';
import type { SimulatedPrinter } from '../../../printers/simulator/printer.ts';

/** A physical printer. Its record and its only spool share its id. */
export type Machine = Readonly<{
  id: string;
  kind: DriverKind;
  printer: SimulatedPrinter;
  /** The workstations that cannot reach it. */
  cutOff: Set<string>;
  /** The ids of the runs that were started at its panel. */
  panelRuns: Set<number>;
}>;

export const SPOOL_MG = 10_000_000;
/** What one complete print uses. */
export const PRINT_MG = 100_000;

/** The run that PrintRaft started with this file, if any. */
export const commandedRun = ({ printer, panelRuns }: Machine, name: string) =>
  printer.history.find(({ id, file }) => file.name === name && !panelRuns.has(id));
