/** What a workstation says of itself at `/metrics`. */

export type Metrics = Readonly<{
  residentBytes: number;
  processorSeconds: number;
  /** Sockets among them; not known but on Linux. */
  openFiles: number;
  activeResources: number;
  appliedIndex: number;
  term: number;
}>;

/** @param url of the workstation, without a path */
export const metricsOf = async (url: string): Promise<Metrics> =>
  metricsIn(await (await fetch(`${url}/metrics`)).text());

/** Each metric by its name and labels; throws where there is none. @param url as above */
export const valuesOf = async (url: string): Promise<(name: string) => number> =>
  valuesIn(await (await fetch(`${url}/metrics`)).text());

/** @param text as `/metrics` answers */
export function metricsIn(text: string): Metrics {
  const value = valuesIn(text);
  return {
    residentBytes: value('process_resident_memory_bytes'),
    processorSeconds: value('process_cpu_seconds_total'),
    openFiles: value('process_open_fds', Number.NaN),
    activeResources: value('nodejs_active_resources'),
    appliedIndex: value('printraft_applied_index'),
    term: value('printraft_term'),
  };
}

/** By name and labels; throws where there is none and nothing else will do. */
function valuesIn(text: string): (name: string, otherwise?: number) => number {
  const lines = text.split('\n');
  return (name, otherwise) => {
    const line = lines.find((each) => each.startsWith(`${name} `));
    if (line !== undefined) return Number(line.slice(name.length));
    if (otherwise === undefined) throw new Error(`There is no metric ${name}.`);
    return otherwise;
  };
}
