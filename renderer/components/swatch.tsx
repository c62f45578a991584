import { colourHex } from '#shared/domain/filaments/matching.ts';
import { useTranslator } from '../store/preferences/language-store.ts';

type SwatchProps = Readonly<{
  hex?: string | null | undefined;
  /** A name or `#rrggbb`, used if there is no `hex`. */
  colour?: string | null | undefined;
  /** Additional colours of a multicolour filament. */
  more?: readonly string[] | undefined;
  large?: boolean;
}>;

/** A decorative colour square. Always pair it with the colour's name. */
export function Swatch({ hex: exact, colour, more = [], large = false }: SwatchProps) {
  const { t } = useTranslator();
  const hex = exact ?? colourHex(colour ?? '');
  return (
    <span
      aria-hidden
      className="swatch"
      data-large={large}
      data-unknown={hex === null}
      title={hex === null ? t('filament.spool.unknownColour') : [exact ?? colour, ...more].join(', ')}
      style={hex === null ? undefined : { background: toBackground([hex, ...more]) }}
    />
  );
}

/** Returns a CSS background of equal-width stripes. */
function toBackground(colours: readonly string[]): string {
  const [only = ''] = colours;
  if (colours.length === 1) return only;
  const share = 100 / colours.length;
  const stops = colours.map((hex, index) => `${hex} ${index * share}% ${(index + 1) * share}%`);
  return `linear-gradient(135deg, ${stops.join(', ')})`;
}
