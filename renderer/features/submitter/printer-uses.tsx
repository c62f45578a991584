import { Fragment } from 'react';
import type { OwnWork } from '#shared/contract/own-work.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';

/** Which printers are free and which are busy, without what they print. */
export function PrinterUses({ printers }: Pick<OwnWork, 'printers'>) {
  const { t, number } = useTranslator();
  const uses = (['free', 'printing', 'unavailable'] as const).filter((use) => printers[use].count > 0);
  if (uses.length === 0) return null;
  return (
    <>
      <h2 className="section-title">{t('submitter.printers')}</h2>
      <dl className="submitter-printers">
        {uses.map((use) => {
          const { count, names } = printers[use];
          return (
            <Fragment key={use}>
              <dt>{t(`submitter.uses.${use}`, { number: number(count) })}</dt>
              <dd className="muted">{[...names, ...(names.length < count ? ['…'] : [])].join(', ')}</dd>
            </Fragment>
          );
        })}
      </dl>
    </>
  );
}
