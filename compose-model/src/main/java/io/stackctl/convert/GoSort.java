package io.stackctl.convert;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/**
 * Reproduces Go's unstable {@code sort.Slice} (pattern-defeating quicksort, with the same constants), so that equal
 * elements end up in the same order as in Docker. It is stable for up to twelve elements.
 */
final class GoSort<T> {
    private static final int MAX_INSERTION_LENGTH = 12;
    private static final int MIN_MEDIAN_LENGTH = 8;
    private static final int MIN_MEDIAN_OF_MEDIANS_LENGTH = 50;
    private static final int MAX_SWAPS = 12;
    private static final int BALANCE_DIVISOR = 8;
    private static final int MAX_SHIFTS = 5;

    private final List<T> items;
    private final Comparator<T> order;
    /** The number of swaps during the last pivot selection. */
    private int swaps;

    private GoSort(List<T> items, Comparator<T> order) {
        this.items = items;
        this.order = order;
    }

    static <T> List<T> sorted(List<T> input, Comparator<T> order) {
        List<T> items = new ArrayList<>(input);
        new GoSort<>(items, order).sort(0, items.size());
        return Collections.unmodifiableList(items);
    }

    private boolean less(int left, int right) {
        return order.compare(items.get(left), items.get(right)) < 0;
    }

    private void swap(int left, int right) {
        Collections.swap(items, left, right);
    }

    private void sort(int first, int end) {
        int from = first;
        int to = end;
        boolean balanced = true;
        boolean partitioned = true;
        while (to - from > MAX_INSERTION_LENGTH) {
            int length = to - from;
            if (!balanced) {
                breakPatterns(from, to);
            }
            int pivot = pivot(from, to);
            boolean increasing = swaps == 0;
            if (swaps == MAX_SWAPS) {
                Collections.reverse(items.subList(from, to));
                pivot = to - 1 - (pivot - from);
                increasing = true;
            }
            if (balanced && partitioned && increasing && partialInsertionSort(from, to)) {
                return;
            }
            if (from > 0 && !less(from - 1, pivot)) {
                from = partitionEqual(from, to, pivot);
                continue;
            }
            partitioned = isPartitioned(from, to, pivot);
            int middle = partition(from, to, pivot);
            int left = middle - from;
            int right = to - middle;
            balanced = Math.min(left, right) >= length / BALANCE_DIVISOR;
            if (left < right) {
                sort(from, middle);
                from = middle + 1;
            } else {
                sort(middle + 1, to);
                to = middle;
            }
        }
        items.subList(from, to).sort(order);
    }

    /** Returns the pivot index, and sets {@code swaps} as a measure of how sorted the range is. */
    private int pivot(int from, int to) {
        int quarter = (to - from) / 4;
        int low = from + quarter;
        int middle = from + quarter * 2;
        int high = from + quarter * 3;
        swaps = 0;
        if (to - from < MIN_MEDIAN_LENGTH) {
            return middle;
        }
        if (to - from >= MIN_MEDIAN_OF_MEDIANS_LENGTH) {
            low = median(low - 1, low, low + 1);
            middle = median(middle - 1, middle, middle + 1);
            high = median(high - 1, high, high + 1);
        }
        return median(low, middle, high);
    }

    private int median(int first, int second, int third) {
        int low = first;
        int middle = second;
        int high = third;
        if (less(middle, low)) {
            swaps++;
            int other = low;
            low = middle;
            middle = other;
        }
        if (less(high, middle)) {
            swaps++;
            middle = high;
        }
        if (less(middle, low)) {
            swaps++;
            middle = low;
        }
        return middle;
    }

    /** Finishes sorting a nearly sorted range, and returns whether it succeeded. */
    private boolean partialInsertionSort(int from, int to) {
        int index = from + 1;
        for (int shift = 0; shift < MAX_SHIFTS; shift++) {
            while (index < to && !less(index, index - 1)) {
                index++;
            }
            if (index == to) {
                return true;
            }
            if (to - from < MIN_MEDIAN_OF_MEDIANS_LENGTH) {
                return false;
            }
            swap(index, index - 1);
            for (int back = index - 1; index - from >= 2 && back >= 1 && less(back, back - 1); back--) {
                swap(back, back - 1);
            }
            for (int ahead = index + 1; to - index >= 2 && ahead < to && less(ahead, ahead - 1); ahead++) {
                swap(ahead, ahead - 1);
            }
        }
        return false;
    }

    /** Returns whether the range is already partitioned around the pivot. */
    private boolean isPartitioned(int from, int to, int pivot) {
        T value = items.get(pivot);
        List<T> others = new ArrayList<>(items.subList(from, to));
        Collections.swap(others, 0, pivot - from);
        int index = 1;
        while (index < others.size() && order.compare(others.get(index), value) < 0) {
            index++;
        }
        return others.subList(index, others.size()).stream().noneMatch(other -> order.compare(other, value) < 0);
    }

    private int partition(int from, int to, int pivot) {
        swap(from, pivot);
        int left = from + 1;
        int right = to - 1;
        while (true) {
            while (left <= right && less(left, from)) {
                left++;
            }
            while (left <= right && !less(right, from)) {
                right--;
            }
            if (left > right) {
                swap(right, from);
                return right;
            }
            swap(left++, right--);
        }
    }

    /** Moves elements equal to the pivot to the front, and returns the index of the first larger element. */
    private int partitionEqual(int from, int to, int pivot) {
        swap(from, pivot);
        int left = from + 1;
        int right = to - 1;
        while (true) {
            while (left <= right && !less(from, left)) {
                left++;
            }
            while (left <= right && less(from, right)) {
                right--;
            }
            if (left > right) {
                return left;
            }
            swap(left++, right--);
        }
    }

    /** Breaks patterns that make partitions lopsided. */
    private void breakPatterns(int from, int to) {
        int length = to - from;
        long random = length;
        int mask = (Integer.highestOneBit(length) << 1) - 1;
        int index = from + length / 4 * 2;
        for (int i = 0; i < 3; i++) {
            random ^= random << 13;
            random ^= random >>> 7;
            random ^= random << 17;
            int other = (int) random & mask;
            swap(index - 1 + i, from + (other >= length ? other - length : other));
        }
    }
}
