import { type CSSProperties, type ReactNode, useEffect, useRef } from 'react';
import { useSize } from '../../../lib/use-size.ts';
import { usePageFocus } from '../../../shell/use-page-focus.ts';
import { routeHref, wallHref } from '../../../shell/route.ts';
import { isForScreen } from '../../../shell/use-shortcuts.ts';
import { LoadingScreen } from '../../../shell/loading-screen.tsx';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { selectHasRecords, useReplica, useShopName } from '../../../store/replica/replica-store.ts';
import { useRankedPrinters, useTileOrder } from '../use-condition.ts';
import { wallLayout, wallPages } from '../wall-selectors.ts';
import { useFullScreen } from './use-full-screen.ts';
import { type PageRotation, usePageRotation } from './use-page-rotation.ts';
import { WallHeader } from './wall-header.tsx';
import { WallTile } from './wall-tile.tsx';

type WallScreenProps = Readonly<{
  /** The printer group to show, or null for all. */
  group: string | null;
  /** The shop health banner. */
  banner: ReactNode;
}>;

/** A full-window, non-scrolling printer overview for a wall-mounted display. */
export function WallScreen({ group, banner }: WallScreenProps) {
  const { t } = useTranslator();
  const main = useRef<HTMLElement>(null);
  const loaded = useReplica(selectHasRecords);
  const tiles = useRef<HTMLDivElement>(null);
  const size = useSize(tiles);
  const ranked = useRankedPrinters({ retired: false, group, search: '' });
  const ids = useTileOrder(ranked);
  const layout = wallLayout(ids.length, size ?? { width: 0, height: 0 });
  const pages = wallPages(ids, layout);
  const rotation = usePageRotation(pages.length);
  const fullScreen = useFullScreen();
  const shop = useShopName();

  useEffect(() => {
    document.title = [t('printers.wall.title'), shop, 'PrintRaft'].filter((part) => part !== '').join(' · ');
  }, [t, shop]);
  usePageFocus(main, wallHref(group));
  useWallKeys(rotation);

  const style = { '--columns': layout.columns, '--rows': layout.rows, '--scale': layout.scale };
  return (
    <div className="wall-mode">
      {banner}
      <main ref={main} tabIndex={-1}>
        <WallHeader
          group={group}
          ranked={ranked}
          pages={pages.length}
          rotation={rotation}
          fullScreen={fullScreen}
        />
        {/* `CSSProperties` does not include custom properties. */}
        <div ref={tiles} className="wall-tiles" style={style as CSSProperties}>
          {size !== null && pages[rotation.page]?.map((id) => <WallTile key={id} id={id} />)}
          {!loaded && <LoadingScreen />}
          {loaded && ids.length === 0 && <p className="wall-empty">{t('printers.wall.empty')}</p>}
        </div>
      </main>
    </div>
  );
}

/** Esc exits full screen, then the wall. Arrow keys change page and Space pauses. */
function useWallKeys({ turn, pause, paused }: PageRotation): void {
  useEffect(() => {
    const onKey = (event: KeyboardEvent) => {
      if (event.ctrlKey || event.altKey || event.metaKey || !isForScreen(event)) return;
      const onButton = event.target instanceof Element && event.target.closest('button, a') !== null;
      if (event.key === 'Escape') {
        if (document.fullscreenElement !== null) void document.exitFullscreen();
        else location.hash = routeHref('printers');
      } else if (event.key === 'ArrowRight') turn(1);
      else if (event.key === 'ArrowLeft') turn(-1);
      else if (event.key === ' ' && !onButton) {
        event.preventDefault();
        pause(!paused);
      }
    };
    addEventListener('keydown', onKey);
    return () => removeEventListener('keydown', onKey);
  }, [turn, pause, paused]);
}
