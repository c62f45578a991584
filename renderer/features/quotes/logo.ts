/** Turns a picture into the shop's logo. */
import { MAX_LOGO_LENGTH } from '#shared/domain/settings/schema.ts';

/** About 300 dpi on the printed page. */
const WIDTH = 700;
const HEIGHT = 280;
/** The sharpest that fits is used. */
const ENCODINGS = [
  ['image/png'],
  ...[0.9, 0.7, 0.4, 0.1].map((quality) => ['image/jpeg', quality] as const),
] as const;

const readDataUrl = (file: File) =>
  new Promise<string>((resolve, reject) => {
    const reader = new FileReader();
    reader.onload = () => resolve(reader.result as string);
    reader.onerror = () => reject(new Error('The file cannot be read.', { cause: reader.error }));
    reader.readAsDataURL(file);
  });

/** Only its pixels are kept, and a picture runs no scripts, so an SVG file is safe too. Null if it is not a picture. */
export async function logoFrom(file: File): Promise<string | null> {
  try {
    const image = Object.assign(new Image(), { src: await readDataUrl(file) });
    await image.decode();
    const scale = Math.min(WIDTH / image.width, HEIGHT / image.height);
    const width = Math.ceil(image.width * scale);
    const height = Math.ceil(image.height * scale);
    const canvas = Object.assign(document.createElement('canvas'), { width, height });
    const context = canvas.getContext('2d') as CanvasRenderingContext2D;
    context.fillStyle = 'white';
    context.fillRect(0, 0, width, height);
    context.imageSmoothingQuality = 'high';
    context.drawImage(image, 0, 0, width, height);
    const urls = ENCODINGS.map(([type, quality]) => canvas.toDataURL(type, quality));
    return urls.find(({ length }) => length <= MAX_LOGO_LENGTH) ?? null;
  } catch {
    return null;
  }
}
