import { TEMPERATURE_INTERVAL_MS, type TemperatureSample } from '#shared/contract/printer-control.ts';
import type { Translator } from '#shared/i18n/translator.ts';
import type { Series } from '../../../components/charts/chart-canvas.tsx';
import { formatHeater } from '../live/format-live.ts';

const COLOURS = { nozzle: 'var(--red)', bed: 'var(--blue)', chamber: 'var(--green)' } as const;
const OTHER_NOZZLE_COLOURS = ['var(--amber)', 'var(--text)', 'var(--line-strong)', 'mediumorchid'];
/** Samples further apart than this mean that the printer was offline in between. */
const MAX_GAP_MS = 4 * TEMPERATURE_INTERVAL_MS;

/** Returns a line for each heater in the last sample, and a dashed one for its target while it was on. */
export function temperatureSeries(
  translator: Translator,
  samples: readonly TemperatureSample[],
): readonly Series[] {
  const heaters = samples.at(-1)?.temperatures ?? [];
  const withGaps = samples.flatMap((sample, index) =>
    sample.at - (samples[index - 1] ?? sample).at > MAX_GAP_MS
      ? [{ at: sample.at - 1, temperatures: [] }, sample]
      : [sample],
  );
  return heaters.flatMap(({ heater }, index) => {
    const label = formatHeater(translator, heaters, index);
    const position = heaters.slice(0, index).filter((other) => other.heater === heater).length;
    const colour = OTHER_NOZZLE_COLOURS[position - 1] ?? COLOURS[heater];
    const readings = withGaps.map(({ at, temperatures }) => ({
      at,
      ...temperatures.filter((other) => other.heater === heater)[position],
    }));
    return [
      {
        label,
        colour,
        dashed: false,
        points: readings.map(({ at, actual }) => ({ x: at, y: actual ?? null })),
      },
      {
        label: translator.t('live.chart.target', { heater: label }),
        colour,
        dashed: true,
        points: readings.map(({ at, target }) => ({ x: at, y: target || null })),
      },
    ];
  });
}
