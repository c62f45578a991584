import { ChevronLeft, ChevronRight, Maximize, Minimize, Pause, Play, X } from 'lucide-react';
import { addressOf } from '../../shell/route.ts';
import { useWords } from '../../store/language.ts';
import { useReplica } from '../../store/replica.ts';
import { inUse, wallWords } from '../../view/printers.ts';
import { findPrinters } from '../../view/printers-groups.ts';
import type { FullScreen } from './use-full-screen.ts';
import type { Turning } from './use-turning.ts';

type WallHeadProps = Readonly<{
  group: string | null;
  pages: number;
  turning: Turning;
  fullScreen: FullScreen;
}>;

/** The wall's title, summary, pagination and close button. */
export function WallHead({ group, pages, turning, fullScreen }: WallHeadProps) {
  const words = useWords();
  const { t } = words;
  const says = useReplica(({ tables: { printers } }) =>
    wallWords(
      words,
      group === null ? inUse(printers) : findPrinters(printers, { retired: false, group, state: null }),
    ),
  );
  const name = group === null ? t('printers.title') : group === '' ? t('printers.filter.noGroup') : group;
  return (
    <header className="wall-head">
      <h1>{name}</h1>
      <p>{says}</p>
      <p className="wall-estimated">{t('printers.wall.estimated')}</p>
      <div className="wall-actions">
        {pages > 1 && <Pages pages={pages} turning={turning} />}
        {fullScreen.possible ? (
          <button type="button" className="button" onClick={fullScreen.toggle}>
            {fullScreen.on ? <Minimize aria-hidden size={16} /> : <Maximize aria-hidden size={16} />}
            {t(fullScreen.on ? 'printers.wall.windowed' : 'printers.wall.fullScreen')}
          </button>
        ) : (
          <span>{t('printers.wall.fullScreenKey')}</span>
        )}
        <a
          className="button icon"
          href={addressOf('printers')}
          aria-label={t('printers.wall.close')}
          title={t('printers.wall.close')}
        >
          <X aria-hidden size={18} />
        </a>
      </div>
    </header>
  );
}

function Pages({ pages, turning: { page, paused, pause, turn } }: Pick<WallHeadProps, 'pages' | 'turning'>) {
  const { t } = useWords();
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
        {t(paused ? 'printers.wall.goOn' : 'printers.wall.pause')}
      </button>
    </>
  );
}
