import { useMemo } from 'react';
import type { Cost, Figure, Figures } from '#shared/contract/reports.ts';
import { MONEY, type Unit } from '../../components/forms/parse-input.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';

/** The electricity price is typed per kWh. */
export const PER_KWH: Unit = { ...MONEY, factor: 100_000 };

/** Formatters for a report's figures. */
export function useReportFormats(currency: string) {
  const { t, locale, number, roundedWeight } = useTranslator();
  return useMemo(() => {
    const amounts = new Intl.NumberFormat(locale, { style: 'currency', currency });
    const shares = new Intl.NumberFormat(locale, { style: 'percent' });
    const tenths = new Intl.NumberFormat(locale, { maximumFractionDigits: 1 });
    const money = (cents: number) => amounts.format(cents / 100);
    const hours = (value: number) => t('reports.hours', { hours: tenths.format(value) });
    const percent = (share: number | null) => (share === null ? '–' : shares.format(share));
    const cost = ({ cents, complete }: Cost) => {
      if (cents === null) return t('reports.unknown');
      return complete ? money(cents) : `≥\u00a0${money(cents)}`;
    };
    const filament = ({ usedMg, estimatedMg, unknownAmounts }: Figures) => {
      if (usedMg === 0 && unknownAmounts > 0) return t('reports.unknown');
      return `${estimatedMg + unknownAmounts > 0 ? '≈\u00a0' : ''}${roundedWeight(usedMg)}`;
    };
    const figure = (figures: Figures, name: Figure): string => {
      if (name === 'prints') return number(figures.prints);
      if (name === 'printSeconds') return hours(figures.printSeconds / 3_600);
      if (name === 'usedMg') return filament(figures);
      return name === 'successRate' || name === 'utilisation' ? percent(figures[name]) : cost(figures[name]);
    };
    return { money, hours, cost, figure };
  }, [t, locale, number, roundedWeight, currency]);
}
