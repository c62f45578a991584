import { fetchAsOwner } from './owner.ts';

/**
 * Fetches a node's `/metrics` and returns a lookup by name and labels, which throws if the metric is missing.
 * @param url the node's origin, `http://HOST:PORT`
 */
export async function fetchMetrics(url: string): Promise<(name: string) => number> {
  const response = await fetchAsOwner(`${url}/metrics`);
  if (!response.ok) throw new Error(`${url}/metrics answered ${response.status}.`);
  const lines = (await response.text()).split('\n');
  return (name) => {
    const line = lines.find((candidate) => candidate.startsWith(`${name} `));
    if (line === undefined) throw new Error(`There is no metric ${name}.`);
    return Number(line.slice(name.length));
  };
}
