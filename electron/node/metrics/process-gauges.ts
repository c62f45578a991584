/** Gauges for the resource usage of the process. */
import { readdirSync } from 'node:fs';
import { Counter, Gauge, type Registry } from 'prom-client';

const MICROSECONDS = 1e6;

/** Resident set size, as reported by both `/metrics` and Details. */
export const residentBytes = (): number => process.memoryUsage.rss();

/** Registers the gauges and returns a function that updates them. */
export function registerProcessGauges(registry: Registry): () => void {
  const gauge = (name: string, help: string) => new Gauge({ name, help, registers: [registry] });
  const resident = gauge('process_resident_memory_bytes', 'Resident memory size in bytes.');
  const heap = gauge('nodejs_heap_size_used_bytes', 'Used heap size in bytes.');
  const externalMemory = gauge('nodejs_external_memory_bytes', 'Off-heap memory size in bytes.');
  const cpu = new Counter({
    name: 'process_cpu_seconds_total',
    help: 'Total user and system CPU time in seconds.',
    registers: [registry],
  });
  const handles = gauge('nodejs_active_resources', 'Number of active sockets, timers and file requests.');
  // Other platforms would need a child process for this.
  const files =
    process.platform === 'linux' ? gauge('process_open_fds', 'Number of open file descriptors.') : null;
  const started = gauge('process_start_time_seconds', 'Process start time in seconds since the Unix epoch.');
  started.set(Math.round(performance.timeOrigin / 1_000));
  return () => {
    const { heapUsed, external } = process.memoryUsage();
    const { user, system } = process.cpuUsage();
    resident.set(residentBytes());
    heap.set(heapUsed);
    externalMemory.set(external);
    cpu.reset();
    cpu.inc((user + system) / MICROSECONDS);
    files?.set(readdirSync('/proc/self/fd').length);
    handles.set(process.getActiveResourcesInfo().length);
  };
}
