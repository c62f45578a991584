import { lazy, Suspense } from 'react';
import { ErrorBoundary } from 'react-error-boundary';
import { useTranslator } from '../../store/preferences/language-store.ts';
import type { LineChartProps } from './chart-canvas.tsx';

const ChartCanvas = lazy(() => import('./chart-canvas.tsx'));

/** A line chart in the theme's colours. The chart library loads on first use. */
export function LineChart(props: LineChartProps) {
  const { t } = useTranslator();
  return (
    <div className="line-chart">
      <ErrorBoundary fallback={<p className="muted">{t('components.chartFailed')}</p>}>
        <Suspense>
          <ChartCanvas {...props} />
        </Suspense>
      </ErrorBoundary>
    </div>
  );
}
