/**
 * What one machine has revealed of its runs. `run-checker.ts` excuses only what it has not.
 * See docs/development/testing.md.
 */
import type { PrinterReport } from '#shared/contract/printer-status.ts';
import { MANIFESTS } from '#shared/drivers/manifests.ts';
import type { Run } from '../../../printers/simulator/printer.ts';
import { hasRunIds, listsEveryRun } from '../../../printers/testing/memory-driver.ts';
import type { Reel } from './catalogue.ts';
import type { Machine } from './machine.ts';
import { descriptionIn } from './start-checker.ts';

/** It is evident once the printer's owner has been shown it, and has had the time and a majority to pass it on. */
export type Fact = { readonly isShownBy: (report: PrinterReport) => boolean; isEvident: boolean };

type Story = {
  /** That it took place. */
  readonly run: Fact;
  /** That it was under way. */
  readonly running: Fact;
  /** Where it stopped. */
  readonly stop: Fact;
  /** What made it differ from its file, by a name for each change. */
  readonly changes: Map<string, Fact>;
  /** For each spool that fed, the earlier spools of its slot that it could pass for, and whether its tray said otherwise. */
  readonly lookalikes: Map<Reel, ReadonlyMap<string, boolean>>;
  /** A report has told it from any other run of its file. */
  wasShown: boolean;
  progress: number;
  restarts: number;
  readonly toolMap: Machine['printer']['toolMap'];
};

const fact = (isShownBy: Fact['isShownBy']): Fact => ({ isShownBy, isEvident: false });

class UsageEvidence {
  /** The runs whose filament counter went wrong. */
  readonly miscounted = new Set<Run>();
  readonly #machine: Machine;
  readonly #stories = new Map<Run, Story>();
  /** By slot, the spools that have been in it, and how its tray last described each. */
  readonly #former = new Map<number, Map<Reel, string>>();

  constructor(machine: Machine) {
    this.#machine = machine;
    machine.printer.subscribe(() => this.#follow());
  }

  /** Call before a slot's spool is taken out. */
  removing(slot: number): void {
    const reel = this.#machine.reelIn(slot);
    const former = this.#former.get(slot) ?? new Map<Reel, string>();
    if (reel !== null) this.#former.set(slot, former.set(reel, descriptionIn(this.#machine, slot)));
  }

  #follow(): void {
    const { run, flow, toolMap } = this.#machine.printer;
    if (run === null) return;
    const story = this.#storyOf(run);
    for (const { slot, spool } of run.usage)
      if (!story.lookalikes.has(spool as Reel))
        story.lookalikes.set(spool as Reel, this.#lookalikes(slot ?? 1));
    const note = (name: string, isShownBy: Fact['isShownBy']) =>
      story.changes.has(name) || story.changes.set(name, fact(isShownBy));
    if (run.endedAt !== null && run.progress === story.progress) return;
    for (const object of run.skipped)
      note(`skipped object ${object}`, ({ skipped }) => skipped.includes(object));
    if (flow !== 1) note('flow change', (report) => report.flow === flow && report.outcome === null);
    if (run.progress < story.progress) {
      const restart = ++story.restarts;
      note(`restart ${restart}`, ({ progress }) => progress === 0 && story.restarts === restart);
    }
    toolMap.forEach((slot, tool) => {
      // Of an outside run that nobody has seen yet, the new slot passes for the first.
      const isKnown = story.wasShown || !this.#machine.panelRuns.has(run.id);
      if (slot !== story.toolMap[tool])
        note(`backup ${slot}`, ({ toolSlots }) => isKnown && toolSlots[tool] === slot);
    });
    story.progress = run.progress;
  }

  /**
   * Call when a report is made for a connection.
   * @param previous the report before it on that connection
   * @returns the facts that it shows, and that are not evident yet
   */
  shownBy(report: PrinterReport, previous: PrinterReport | null): Fact[] {
    const { printer, panelRuns } = this.#machine;
    const { run } = printer;
    if (run === null || report.file !== run.file.name) return [];
    const story = this.#storyOf(run);
    story.wasShown ||= report.runId !== null || report.outcome === null;
    // Without ids, only its beginning tells a reprint from the run before.
    const isDistinct = !this.#looksLikeLastShown(run) || (run.endedAt === null && Boolean(previous?.outcome));
    return [
      ...(panelRuns.has(run.id) && isDistinct ? [story.run] : []),
      ...[...story.lookalikes.values()].flatMap((some) =>
        [...some.values()].includes(true) ? story.running : [],
      ),
      ...(this.#showsStaleResults && !panelRuns.has(run.id) ? [story.running] : []),
      ...(this.miscounted.has(run) ? [story.stop] : []),
      ...story.changes.values(),
    ].filter(({ isEvident, isShownBy }) => !isEvident && isShownBy(report));
  }

  /** The run that a history lists, as a fact. OctoPrint's lists the last run of each file. */
  listed(file: string): Fact[] {
    const run = this.#machine.printer.history.findLast(
      (candidate) => candidate.file.name === file && candidate.endedAt !== null,
    );
    if (
      run === undefined ||
      run.state === 'interrupted' ||
      this.isEvident(run) ||
      this.isAnonymousReprint(run)
    )
      return [];
    return [this.#storyOf(run).run];
  }

  isAnonymousReprint(run: Run): boolean {
    return (
      !hasRunIds(this.#machine.build.kind) &&
      this.#machine.printer.history[run.id - 2]?.file.name === run.file.name
    );
  }

  /** A run in between tells nothing if it has left no trace itself. */
  #looksLikeLastShown(run: Run): boolean {
    const { build, printer } = this.#machine;
    const isSame = ({ file }: Run) => file.name === run.file.name;
    const last = printer.history
      .slice(0, run.id - 1)
      .findLast((earlierRun) => isSame(earlierRun) || this.isEvident(earlierRun));
    return !hasRunIds(build.kind) && last !== undefined && isSame(last);
  }

  /** Whether it is an upload that left no trace before it was printed again. */
  isHiddenUpload(run: Run): boolean {
    const { build, panelRuns, printer } = this.#machine;
    const isReprinted = printer.history[run.id]?.file.name === run.file.name;
    const { wasShown, running } = this.#storyOf(run);
    const hasTrace = this.#showsStaleResults ? running.isEvident : wasShown;
    return !listsEveryRun(build.kind) && !panelRuns.has(run.id) && isReprinted && !hasTrace;
  }

  /** Such a printer shows the last result under the new file's name as it starts, so a result alone proves no run. */
  get #showsStaleResults(): boolean {
    return MANIFESTS[this.#machine.build.kind].quirks?.includes('staleResultDuringStart') ?? false;
  }

  isEvident(run: Run): boolean {
    const { build, panelRuns } = this.#machine;
    return listsEveryRun(build.kind) || !panelRuns.has(run.id) || this.#storyOf(run).run.isEvident;
  }

  hasRestarted(run: Run): boolean {
    return this.#storyOf(run).restarts > 0;
  }

  hasUnseenRestart(run: Run): boolean {
    return [...this.#storyOf(run).changes].some(
      ([name, { isEvident }]) => name.startsWith('restart') && !isEvident,
    );
  }

  /** The kind of a change in the run's use of filament that is not evident. */
  hiddenChange(run: Run): string | undefined {
    const { changes, stop } = this.#storyOf(run);
    const [name] = [...changes].find(([, { isEvident }]) => !isEvident) ?? [];
    const isMiscounted = this.miscounted.has(run) && run.state !== 'done' && !stop.isEvident;
    return name?.replace(/ (PART_)?\d+$/, '') ?? (isMiscounted ? 'wrong count' : undefined);
  }

  #lookalikes(slot: number): Map<string, boolean> {
    const machine = this.#machine;
    const tray = machine.tray(slot);
    const told = machine.told.get(slot);
    const isTold = told !== undefined && told.at < (machine.printer.run?.startedAt ?? 0);
    return new Map(
      [...((isTold ? null : this.#former.get(slot)) ?? [])].map(
        ([{ id, material, colourHex }, description]) => {
          const differs =
            (tray?.material ?? material) !== material || (tray?.colourHex ?? colourHex) !== colourHex;
          return [id, differs && description !== descriptionIn(machine, slot)];
        },
      ),
    );
  }

  #storyOf(run: Run): Story {
    const story = this.#stories.get(run) ?? {
      run: fact(({ state }) => state !== 'busy'),
      running: fact(({ state }) => state === 'printing'),
      stop: fact(({ outcome, filePosition }) => outcome !== null && filePosition !== null),
      changes: new Map(),
      lookalikes: new Map(),
      wasShown: false,
      progress: 0,
      restarts: 0,
      toolMap: [...this.#machine.printer.toolMap],
    };
    this.#stories.set(run, story);
    return story;
  }
}

const evidence = new WeakMap<Machine, UsageEvidence>();

/** The first call begins to collect it. */
export function evidenceOf(machine: Machine): UsageEvidence {
  const found = evidence.get(machine) ?? new UsageEvidence(machine);
  evidence.set(machine, found);
  return found;
}
