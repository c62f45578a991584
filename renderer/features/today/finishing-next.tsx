import { nameOfPrint, runName } from '#shared/domain/prints/names.ts';
import { MINUTE_MS } from '#shared/lib/time.ts';
import { colourOfPrint } from '../files/printed-colour.ts';
import { PlateThumbnail } from '../files/thumbnail.tsx';
import { FileName } from '../../components/file-name.tsx';
import { Timestamp } from '../../components/time.tsx';
import { routeHref } from '../../shell/route.ts';
import { useLiveShop } from '../../store/live/use-live-shop.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useRecentForecast } from '../dispatch/plan-store.ts';

const SHOWN = 5;

/** The running prints that end first, which is when someone is needed again. */
export function FinishingNext() {
  const { t, duration, printerName } = useTranslator();
  const forecast = useRecentForecast();
  const prints = useLiveShop(({ tables, statuses }) =>
    [...(forecast?.timelines ?? [])]
      .flatMap(([id, [entry]]) => {
        const printer = tables.printers.get(id);
        const external = printer?.connection?.external;
        const isRunning = entry !== undefined && (entry.print !== null || entry.job === null);
        const isProgressing = printer?.connection
          ? statuses.get(id)?.state === 'printing'
          : (entry?.endAt ?? 0) > (forecast?.now ?? 0);
        if (!isRunning || !isProgressing || !entry.estimated) return [];
        const print = tables.prints.get(entry.print ?? external?.print);
        const name = print ? nameOfPrint(tables, print) : runName(external?.file ?? '');
        return {
          id,
          name,
          fileId: print?.fileId ?? null,
          plateIndex: print?.plateIndex ?? null,
          colour: print && colourOfPrint(tables, print),
          endAt: entry.endAt,
        };
      })
      .sort((a, b) => a.endAt - b.endAt)
      .slice(0, SHOWN),
  );
  if (forecast === null || prints.length === 0) return null;
  return (
    <section className="today-next" aria-label={t('today.finishing')}>
      <h2 className="section-title">{t('today.finishing')}</h2>
      <ol className="card today-list">
        {prints.map(({ id, name, endAt, colour, ...plate }) => (
          <li key={id} className="today-row">
            <div className="today-who">
              <a className="today-name" href={routeHref('printers', id)}>
                <FileName file={printerName(id)} />
              </a>
              <p className="today-state">
                {endAt - forecast.now < MINUTE_MS
                  ? t('today.soon')
                  : t('today.left', { duration: duration(endAt - forecast.now) })}
              </p>
            </div>
            <div className="today-what">
              <PlateThumbnail plate={plate} colour={colour} />
              <FileName file={name} />
            </div>
            <p className="today-action muted">
              <Timestamp at={endAt} />
            </p>
          </li>
        ))}
      </ol>
    </section>
  );
}
