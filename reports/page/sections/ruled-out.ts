import { shorten } from '../../answer/format.ts';
import { line } from '../../answer/lines.ts';
import { type Answer, describeExclusion, ELIMINATION_STEPS } from '../../compare/answer.ts';
import { type Html, html } from '../html.ts';
import { labelledCell, rowHeading, scrollingTable, tableRow, textColumnHeadings } from './table.ts';

const STEP_NAMES = {
  requirements: 'Requirements',
  stress: 'Under stress',
  question: 'Your question',
  harm: 'Harm',
  'other-figures': 'Other figures',
};

/** The table of eliminated variants with the reason for each, in the order of the decision's steps. */
export function ruledOutSection({
  scorecard,
  comparison: { sweep },
  decision: { ruledOut = [] },
}: Answer): Html | null {
  // A sweep over several variants has a winner at each swept value, so it gets no table of eliminated variants.
  if (ruledOut.length === 0 || (sweep?.lines.length ?? 1) > 1) return null;
  const rows = ELIMINATION_STEPS.flatMap((step, i) =>
    ruledOut
      .filter((each) => each.step === step)
      .map((each) =>
        tableRow(
          rowHeading(shorten(each.variant)),
          labelledCell('Step', `${i + 1}.\u00a0${STEP_NAMES[step]}`, 'text'),
          labelledCell('Reason', line('result', describeExclusion(each, scorecard)).text, 'long'),
        ),
      ),
  );
  return html`<h2>Why not the others?</h2>
${scrollingTable('Variants that are ruled out', textColumnHeadings('Variant', 'Step', 'Reason'), rows, 'tiles')}`;
}
