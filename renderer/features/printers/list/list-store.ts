/** Whether printers are shown as tiles, a list or their cameras, and the list's order. The browser remembers both. */
import { create } from 'zustand';
import { persist } from 'zustand/middleware';
import { toggleSort } from '../../../lib/sorting.ts';
import type { PrinterColumn, PrinterOrder } from './list-selectors.ts';

export const PRINTER_VIEWS = ['cards', 'list', 'cameras'] as const;

type PrinterView = Readonly<{ view: (typeof PRINTER_VIEWS)[number]; order: PrinterOrder }>;

export const usePrinterView = create<PrinterView>()(
  persist((): PrinterView => ({ view: 'cards', order: { column: 'state', descending: false } }), {
    name: 'printraft.printerView',
  }),
);

export function sortBy(column: PrinterColumn): void {
  usePrinterView.setState(({ order }) => ({ order: toggleSort(order, column) }));
}
