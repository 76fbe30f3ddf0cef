import { scenarios, type Parameter } from '@peerlab/engine'
import { expect, test } from 'vitest'
import { createSlider } from '../../../ui/demo/slider-scale.ts'

const allParameters = scenarios.flatMap(({ id, parameters }) =>
  Object.entries(parameters).map(([name, parameter]): [string, Parameter] => [`${id} ${name}`, parameter]),
)

test("every scenario's sliders are monotonic, reach both limits, and round-trip their values", () => {
  for (const [name, parameter] of allParameters) {
    const slider = createSlider(parameter, Number(parameter.default))
    expect(slider !== undefined, `${name} has a slider`).toBe('min' in parameter)
    if (slider === undefined || !('min' in parameter)) continue
    const { min, max, valueAt } = slider
    const values = Array.from({ length: 101 }, (_, i) => valueAt(min + ((max - min) * i) / 100))
    expect(values[0], name).toEqual(parameter.min)
    expect(values.at(-1), name).toEqual(parameter.max)
    expect(values, name).toEqual(values.toSorted((a, b) => a - b))
    for (const value of [parameter.min, parameter.default, parameter.max]) {
      // Logarithmic sliders round values above 10 to even numbers.
      const error = Math.abs(valueAt(createSlider(parameter, value)!.at) - value)
      expect(error, `rounding error of ${name} at ${value}`).toBeLessThanOrEqual(value > 10 ? 1 : 0)
    }
  }
})

const sliderFor = (type: 'integer' | 'number', min: number, max: number, value = min) =>
  createSlider({ type, min, max, default: min, label: '', unit: '' } as Parameter, value)!

test('a linear slider uses steps of 1 for integers, and 100 equal steps for other numbers', () => {
  const integerSlider = sliderFor('integer', 2, 1000, 7)
  const decimalSlider = sliderFor('number', 1, 2001, 7)
  expect(integerSlider).toMatchObject({ min: 2, max: 1000, step: 1, at: 7 })
  expect(decimalSlider).toMatchObject({ min: 1, max: 2001, step: 20, at: 7 })
  expect(integerSlider.valueAt(7.4)).toBe(7)
  expect(decimalSlider.valueAt(7.400_01)).toBe(7.4)
})

test('a slider for a share of up to 90% stops at every whole percentage', () => {
  expect(sliderFor('number', 0, 0.9).step).toBe(0.01)
})

test("a decimal slider's step has no rounding error, which would keep a browser from reaching the maximum", () => {
  expect(sliderFor('number', 0.1, 1).step).toBe(0.009)
})

test('a slider whose integer range spans more than a factor of 500 is logarithmic, and rounds values above 10 to even numbers', () => {
  const { valueAt, ...slider } = sliderFor('integer', 0, 10_000, 100)
  expect(slider).toEqual({ min: 0, max: 100, step: 1, at: expect.closeTo(50) })
  expect([0, 1, 12, 24, 26, 50, 75].map(valueAt)).toEqual([0, 1, 3, 9, 10, 100, 1000])
  expect([0, 1].map((value) => sliderFor('integer', 0, 10_000, value).at)).toEqual([0, 1])
  expect(sliderFor('integer', 2, 1001).valueAt(100)).toBe(1001)
  expect(sliderFor('integer', 2, 20_000, 200).at).toBeCloseTo(50)
})
