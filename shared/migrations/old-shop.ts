/** A shop's records as plain JSON in any format, for the steps of a migration to change. */

export type Fields = Record<string, unknown>;
export type Change = (record: Fields) => Fields;

/** A release's default values by table: those of a stored record, and those of a whole record in the activity log. */
export type Defaults = Readonly<Record<'stored' | 'logged', Readonly<Record<string, Fields>>>>;

/** Collects changes, and makes them only when its records are read or written. */
export type OldArchive = Readonly<{
  records: (matching?: RegExp) => Iterable<Fields>;
  change: (change: Change, containing: string) => void;
  /** Like `change`, but only for the records that have to be parsed anyway. */
  fill: (fill: Change) => void;
  append: (record: Fields) => void;
}>;

type ChangeOptions = Readonly<{
  /**
   * Skips the archived records whose JSON lacks this text. Without it all are parsed, which is slow for years of jobs. Keys
   * are sorted, and a field that holds its default may be missing.
   */
  containing?: string;
}>;
type LoggedChange = Readonly<{ table: string; before: Fields | null; after: Fields | null }>;

export class OldShop {
  /** The first record, with the bootstrap record and the roster. */
  header: Fields = {};
  /** The live rows of each table that has any, and those of `session` and `key`. Steps may add and delete both. */
  readonly tables = new Map<string, Fields[]>();
  readonly #archives: ReadonlyMap<string, OldArchive>;

  constructor(archives: ReadonlyMap<string, OldArchive> = new Map()) {
    this.#archives = archives;
  }

  /** A table's live rows, to read or to add to. */
  rows(table: string): Fields[] {
    const rows = this.tables.get(table) ?? [];
    this.tables.set(table, rows);
    return rows;
  }

  /**
   * An archive's records with the changes so far, oldest first. If an id comes again, the later record counts.
   * @param matching skips the records whose JSON does not match, which saves parsing them
   */
  archived(name: string, matching?: RegExp): Iterable<Fields> {
    return this.#archives.get(name)?.records(matching) ?? [];
  }

  /** Moves live rows to the end of their table's archive. In an export, which has none, they stay. */
  archive(table: string, rows: readonly Fields[]): void {
    const archive = this.#archives.get(table);
    if (archive === undefined) return;
    for (const row of rows) archive.append(row);
    this.tables.set(table, [...new Set(this.rows(table)).difference(new Set(rows))]);
  }

  /**
   * Changes each live and archived record of a table, or each activity. An archived record must keep its id.
   * @param change reaches an archived record after every later step has run, and perhaps several times. It must therefore
   * have no side effects, and use only what its step has read from the shop beforehand.
   */
  change(table: string, change: Change, { containing = '' }: ChangeOptions = {}): void {
    this.tables.set(table, this.rows(table).map(change));
    this.#archives.get(table)?.change(change, containing);
  }

  /**
   * Changes a table's values in the activity log, from which undo restores them. `change` gets those before and after each
   * command. For an edit, they are only the fields that it changed.
   */
  changeLogged(
    table: string,
    change: Change,
    { containing = `"table":"${table}"` }: ChangeOptions = {},
  ): void {
    const changeValues = ({ before, after, ...logged }: LoggedChange) =>
      logged.table === table
        ? { ...logged, before: before && change(before), after: after && change(after) }
        : { ...logged, before, after };
    this.change('activity', (activity) => mapChanges(activity, changeValues), { containing });
  }

  /**
   * Gives every record the fields that it lacks. The live rows become copies, so that later steps cannot alter what an
   * earlier one has read for its changes to the archives.
   */
  fill({ stored, logged }: Defaults): void {
    for (const [table, rows] of this.tables)
      this.tables.set(
        table,
        rows.map((row) => JSON.parse(JSON.stringify({ ...stored[table], ...row })) as Fields),
      );
    for (const [name, archive] of this.#archives)
      archive.fill((record) =>
        name === 'activity' ? fillActivity(record, logged) : { ...stored[name], ...record },
      );
  }
}

const mapChanges = (activity: Fields, change: (logged: LoggedChange) => LoggedChange): Fields => ({
  ...activity,
  changes: (activity['changes'] as LoggedChange[]).map(change),
});

/** Only a created or deleted record is logged whole. A `converted` activity keeps the form of format 8. */
function fillActivity(activity: Fields, defaults: Defaults['logged']): Fields {
  if (activity['converted']) return activity;
  return mapChanges(activity, (logged) => {
    const { table, before, after } = logged;
    if (before === null) return { ...logged, after: after && { ...defaults[table], ...after } };
    return after === null ? { ...logged, before: { ...defaults[table], ...before } } : logged;
  });
}
