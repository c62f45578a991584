import { Box } from 'lucide-react';
import { useEffect, useRef, useState } from 'react';
import { recolour, shadeClassOf } from './recolour.ts';

type PictureProps = Readonly<{
  source: string | null;
  /** Repaints the part in this `#rrggbb`. */
  hex?: string | null | undefined;
  /** A picture that has failed is tried again when this changes, as a file's record does when another computer gets a copy. */
  version?: object | undefined;
}>;

/** A slicer's picture, or else an icon. It is a square of the size `--thumbnail`. */
export function Picture({ source, hex, version }: PictureProps) {
  const [failedFor, setFailedFor] = useState<object | null | undefined>(null);
  const [loaded, setLoaded] = useState<HTMLImageElement | null>(null);
  return (
    <span className="thumbnail" aria-hidden>
      {source === null || failedFor === version ? (
        <Box strokeWidth={1.25} />
      ) : (
        <>
          <img
            key={source}
            alt=""
            loading="lazy"
            decoding="async"
            draggable={false}
            src={source}
            onLoad={({ currentTarget }) => setLoaded(currentTarget)}
            onError={() => setFailedFor(version)}
          />
          {hex && <Repainted image={loaded} hex={hex} />}
        </>
      )}
    </span>
  );
}

/** Leaves room for a picture that grows with the window. */
const OVERSAMPLING = 1.5;
const MIN_PIXELS = 96;

/** Paints once, with no more pixels than are shown, so scrolling costs what it does for any image. */
function Repainted({ image, hex }: Readonly<{ image: HTMLImageElement | null; hex: string }>) {
  const canvas = useRef<HTMLCanvasElement>(null);
  useEffect(() => {
    if (image === null) return;
    // A task for each picture keeps a full screen of them from blocking input.
    const timer = setTimeout(() => canvas.current && paint(canvas.current, image, hex));
    return () => clearTimeout(timer);
  }, [image, hex]);
  return <canvas ref={canvas} width={1} height={1} data-shade={shadeClassOf(hex)} />;
}

function paint(canvas: HTMLCanvasElement, image: HTMLImageElement, hex: string): void {
  const { naturalWidth, naturalHeight, clientHeight } = image;
  const scale = Math.min(
    1,
    Math.max(MIN_PIXELS, clientHeight * devicePixelRatio * OVERSAMPLING) / naturalHeight,
  );
  const [width = 1, height = 1] = [naturalWidth, naturalHeight].map((side) => Math.ceil(side * scale) || 1);
  Object.assign(canvas, { width, height });
  const context = canvas.getContext('2d', { willReadFrequently: true });
  if (context === null) return;
  context.imageSmoothingQuality = 'high';
  context.drawImage(image, 0, 0, width, height);
  const pixels = context.getImageData(0, 0, width, height);
  recolour(pixels.data, hex);
  context.putImageData(pixels, 0, 0);
}
