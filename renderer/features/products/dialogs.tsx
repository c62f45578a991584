import { z } from 'zod';
import { BY_ID, dialog, recordDialog } from '../../components/define-dialog.tsx';
import { CreateProduct, EditProduct } from './product-forms.tsx';
import { CountPart, CountStock, ReplaceFile } from './stock-forms.tsx';

export const PRODUCT_DIALOGS = {
  'product.create': dialog(CreateProduct, {
    sku: z.string().optional(),
    files: z.array(z.string()).readonly().optional(),
  }),
  'product.edit': recordDialog('product', EditProduct),
  'product.count': recordDialog('product', CountStock),
  'part.count': dialog(CountPart, BY_ID),
  'product.replaceFile': recordDialog('product', ReplaceFile),
};
