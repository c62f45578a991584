import { type KeyboardEvent, useEffect, useRef, useState } from 'react';
import { geometryPath } from '#shared/contract/uploads.ts';
import type { SliceSettings } from '#shared/domain/parts/schema.ts';
import type { LibraryFile } from '#shared/domain/model.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { Thumbnail } from '../files/thumbnail.tsx';
import type { ModelScene } from './model-scene.ts';

const STEP = Math.PI / 12;
const KEYS: Partial<Record<string, readonly [left: number, up: number]>> = {
  ArrowLeft: [-STEP, 0],
  ArrowRight: [STEP, 0],
  ArrowUp: [0, -STEP],
  ArrowDown: [0, STEP],
};

/** Resolves with null without WebGL, or if the triangles cannot be had. */
async function loadScene(canvas: HTMLCanvasElement, id: string, signal: AbortSignal) {
  const context = canvas.getContext('webgl2', { antialias: true });
  if (context === null) return null;
  const [{ createScene }, response] = await Promise.all([
    import('./model-scene.ts'),
    fetch(geometryPath(id), { signal }),
  ]);
  const stl = await response.arrayBuffer();
  return response.ok && !signal.aborted ? createScene(canvas, context, stl) : null;
}

type ModelViewProps = Readonly<{ mesh: LibraryFile | undefined; down: SliceSettings['down'] }>;

/** A model that can be turned. Its picture is shown until it has loaded, and stays if it cannot. */
export function ModelView({ mesh, down }: ModelViewProps) {
  const { t } = useTranslator();
  const canvas = useRef<HTMLCanvasElement>(null);
  const [scene, setScene] = useState<ModelScene | null>(null);
  const id = mesh?.id;
  useEffect(() => {
    if (id === undefined || canvas.current === null) return;
    const loading = new AbortController();
    void loadScene(canvas.current, id, loading.signal).then(setScene, () => undefined);
    return () => loading.abort();
  }, [id]);
  useEffect(() => () => scene?.dispose(), [scene]);
  useEffect(() => scene?.layDown(down), [scene, down]);
  const turn = (event: KeyboardEvent) => {
    const angles = KEYS[event.key];
    if (angles === undefined) return;
    event.preventDefault();
    scene?.turn(...angles);
  };
  return (
    <div className="model-view" data-ready={scene !== null}>
      <Thumbnail file={mesh} />
      <canvas ref={canvas} role="application" tabIndex={0} aria-label={t('slicing.view')} onKeyDown={turn} />
    </div>
  );
}
