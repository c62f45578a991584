import { ChevronLeft, ChevronRight, Maximize, Minimize, Pause, Play, X } from 'lucide-react';
import { routeHref } from '../../../shell/route.ts';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { formatPrinterCounts } from '../../../store/replica/printer-selectors.ts';
import { findPrinters } from '../group-selectors.ts';
import type { FullScreen } from './use-full-screen.ts';
import type { PageRotation } from './use-page-rotation.ts';
import { summaryIn } from '../../../store/live/live-state.ts';
import { useLiveShop } from '../../../store/live/use-live-shop.ts';

type WallHeaderProps = Readonly<{
  group: string | null;
  pages: number;
  rotation: PageRotation;
  fullScreen: FullScreen;
}>;

/** The wall's title, summary, pagination and close button. */
export function WallHeader({ group, pages, rotation, fullScreen }: WallHeaderProps) {
  const translator = useTranslator();
  const { t } = translator;
  const summary = useLiveShop((shop) =>
    formatPrinterCounts(
      translator,
      findPrinters(shop.tables.printers, { retired: false, group, state: null }),
      summaryIn(shop),
    ),
  );
  const name = group === null ? t('printers.title') : group === '' ? t('printers.filter.noGroup') : group;
  return (
    <header className="wall-head">
      <h1>{name}</h1>
      <p>{summary}</p>
      <p className="wall-estimated">{t('printers.wall.estimated')}</p>
      <div className="wall-actions">
        {pages > 1 && <Pagination pages={pages} rotation={rotation} />}
        {fullScreen.supported ? (
          <button type="button" className="button" onClick={fullScreen.toggle}>
            {fullScreen.on ? <Minimize aria-hidden size={16} /> : <Maximize aria-hidden size={16} />}
            {t(fullScreen.on ? 'printers.wall.windowed' : 'printers.wall.fullScreen')}
          </button>
        ) : (
          <span>{t('printers.wall.fullScreenKey')}</span>
        )}
        <a
          className="button icon"
          href={routeHref('printers')}
          aria-label={t('printers.wall.close')}
          title={t('printers.wall.close')}
        >
          <X aria-hidden size={18} />
        </a>
      </div>
    </header>
  );
}

function Pagination({
  pages,
  rotation: { page, paused, pause, turn },
}: Pick<WallHeaderProps, 'pages' | 'rotation'>) {
  const { t } = useTranslator();
  return (
    <>
      <button
        type="button"
        className="button icon"
        aria-label={t('printers.wall.previous')}
        title={t('printers.wall.previous')}
        onClick={() => turn(-1)}
      >
        <ChevronLeft aria-hidden size={18} />
      </button>
      <span className="wall-page">{t('printers.wall.page', { page: page + 1, pages })}</span>
      <button
        type="button"
        className="button icon"
        aria-label={t('printers.wall.next')}
        title={t('printers.wall.next')}
        onClick={() => turn(1)}
      >
        <ChevronRight aria-hidden size={18} />
      </button>
      <button type="button" className="button" onClick={() => pause(!paused)}>
        {paused ? <Play aria-hidden size={16} /> : <Pause aria-hidden size={16} />}
        {t(paused ? 'printers.wall.resume' : 'printers.wall.pause')}
      </button>
    </>
  );
}
