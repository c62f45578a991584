import { ChevronLeft, ChevronRight, Maximize, Minimize, Pause, Play, X } from 'lucide-react';
import { routeHref } from '../../../shell/route.ts';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { countTones, type Ranked } from '../condition.ts';
import type { FullScreen } from './use-full-screen.ts';
import type { PageRotation } from './use-page-rotation.ts';

type WallHeaderProps = Readonly<{
  group: string | null;
  ranked: readonly Ranked[];
  pages: number;
  rotation: PageRotation;
  fullScreen: FullScreen;
}>;

/** The wall's title, summary, pagination and close button. */
export function WallHeader({ group, ranked, pages, rotation, fullScreen }: WallHeaderProps) {
  const { t, number } = useTranslator();
  const name = group === null ? t('printers.title') : group === '' ? t('printers.filter.noGroup') : group;
  return (
    <header className="wall-head">
      <h1>{name}</h1>
      {countTones(ranked).map(({ tone, count }) => (
        <p key={tone} data-tone={tone}>
          {t(`printers.tones.${tone}`)} <strong>{number(count)}</strong>
        </p>
      ))}
      <div className="wall-actions">
        {pages > 1 && <Pagination pages={pages} rotation={rotation} />}
        {fullScreen.supported ? (
          <button type="button" className="button" onClick={fullScreen.toggle}>
            {fullScreen.on ? <Minimize size={16} /> : <Maximize size={16} />}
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
          <X size={18} />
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
        <ChevronLeft size={18} />
      </button>
      <span className="wall-page">{t('printers.wall.page', { page: page + 1, pages })}</span>
      <button
        type="button"
        className="button icon"
        aria-label={t('printers.wall.next')}
        title={t('printers.wall.next')}
        onClick={() => turn(1)}
      >
        <ChevronRight size={18} />
      </button>
      <button type="button" className="button" onClick={() => pause(!paused)}>
        {paused ? <Play size={16} /> : <Pause size={16} />}
        {t(paused ? 'printers.wall.resume' : 'printers.wall.pause')}
      </button>
    </>
  );
}
