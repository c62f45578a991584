import type { ReactNode } from 'react';
import type { Printer } from '../../../shared/domain/model.ts';
import type { Words } from '../../../shared/words/words.ts';
import { useWords } from '../../store/language.ts';

/** A printer's specifications. */
export function PrinterFacts({ printer }: Readonly<{ printer: Printer }>) {
  const words = useWords();
  const { t, number } = words;
  const { maker, model, group, plate, slots, tags, note, materials } = printer;
  return (
    <section className="card page-part page-facts" aria-labelledby="printer-facts">
      <h2 id="printer-facts">{t('printers.page.facts')}</h2>
      <dl className="printer-facts">
        <Fact name={t('printers.page.maker')}>{maker}</Fact>
        <Fact name={t('printers.page.model')}>{model}</Fact>
        <Fact name={t('printers.page.group')}>{group === '' ? t('printers.filter.noGroup') : group}</Fact>
        <Fact name={t('printers.page.nozzles')}>{nozzleWords(words, printer)}</Fact>
        <Fact name={t('printers.page.plate')}>{plate}</Fact>
        <Fact name={t('printers.page.volume')}>{volumeWords(words, printer)}</Fact>
        <Fact name={t('printers.page.slots')}>{number(slots)}</Fact>
        <Fact name={t('printers.page.materials')}>
          {materials.length === 0 ? t('printers.page.anyMaterial') : materials.join(', ')}
        </Fact>
        {tags.length > 0 && <Fact name={t('printers.page.tags')}>{tags.join(', ')}</Fact>}
        {note !== '' && <Fact name={t('printers.page.note')}>{note}</Fact>}
      </dl>
    </section>
  );
}

function Fact({ name, children }: Readonly<{ name: string; children: ReactNode }>) {
  const { t } = useWords();
  return (
    <div>
      <dt>{name}</dt>
      <dd>{children === '' ? <span className="muted">{t('printers.page.unknown')}</span> : children}</dd>
    </div>
  );
}

/** `0.4 mm, 0.6 mm`, or empty if unknown. */
function nozzleWords({ millimetres }: Words, { nozzlesUm }: Printer): string {
  return nozzlesUm.map(millimetres).join(', ');
}

/** `250 × 210 × 220 mm`, or empty if unknown. */
function volumeWords({ t, number }: Words, { widthMm, depthMm, heightMm }: Printer): string {
  if (widthMm === null && depthMm === null && heightMm === null) return '';
  const said = (mm: number | null) => (mm === null ? '?' : number(mm));
  return t('printers.page.volumeIs', {
    width: said(widthMm),
    depth: said(depthMm),
    height: said(heightMm),
  });
}
