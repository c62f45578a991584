import type { AlarmFigures } from '#shared/contract/reports.ts';
import { SeenBy } from '#shared/domain/prints/alarm-schema.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';

const VERDICTS = ['right', 'wrong', 'unanswered'] as const;

/** How the period's alarms turned out, and the failures that had none. */
export function AlarmReport({ alarms }: Readonly<{ alarms: AlarmFigures }>) {
  const { t, number } = useTranslator();
  const { watched, missed } = alarms;
  const sources = SeenBy.options.filter(
    (seenBy) =>
      (seenBy === 'detector' && watched > 0) || VERDICTS.some((verdict) => alarms[seenBy][verdict] > 0),
  );
  return (
    <section className="card report-alarms">
      <h2>{t('detector.title')}</h2>
      <table>
        <thead>
          <tr>
            <th scope="col">{t('detector.report.seenBy')}</th>
            {VERDICTS.map((verdict) => (
              <th key={verdict} scope="col">
                {t(`detector.report.verdicts.${verdict}`)}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {sources.map((seenBy) => (
            <tr key={seenBy}>
              <th scope="row">{t(`detector.report.sources.${seenBy}`)}</th>
              {VERDICTS.map((verdict) => (
                <td key={verdict}>{number(alarms[seenBy][verdict])}</td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
      {watched > 0 && (
        <p>{t('detector.report.missed', { missed: number(missed), watched: number(watched) })}</p>
      )}
    </section>
  );
}
