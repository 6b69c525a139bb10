package main

import (
	"bytes"
	"fmt"
	"math"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strconv"
	"syscall"
	"time"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/apache/arrow-go/v18/arrow/array"
	"github.com/apache/arrow-go/v18/arrow/memory"

	"nervix/generated/datatype"
	"nervix/generated/revision"
	"nervix/runtime/budget"
	"nervix/runtime/columnar"
	"nervix/runtime/onnx"
)

const (
	treeModel   = "runtime/onnx/testdata/oracle/xgboost-100.onnx"
	treeRows    = 1000
	treeBatches = 1000
)

// treeFeatures are the ranges of those of the flights.
var treeFeatures = [...]int{24, 2500, 60, 7, 31, 4, 1100, 1100}

// trees measures the row of the model, and returns its table.
func (b *bench) trees(chosen *regexp.Regexp, withPeer bool) string {
	if !chosen.MatchString("trees") {
		return ""
	}
	random, batch := rand.New(rand.NewPCG(1, 1)), make([]float32, treeRows*len(treeFeatures))
	for i := range batch {
		if batch[i] = float32(random.IntN(treeFeatures[i%len(treeFeatures)])); random.IntN(10) == 0 {
			batch[i] = float32(math.NaN())
		}
	}
	batches := max(treeBatches/b.scale, 100)
	var own, peer []float64
	for range b.runs {
		seconds, sum := ownTrees(batch, batches)
		if own = append(own, seconds/float64(batches*treeRows)*1e6); withPeer {
			seconds, wanted := b.peerTrees(batch, batches)
			if peer = append(peer, seconds/float64(batches*treeRows)*1e6); !(math.Abs(sum-wanted) < 1e-5*treeRows) {
				fatal("trees: the results add up to %v, and those of ONNX Runtime to %v", sum, wanted)
			}
		}
	}
	other := "-"
	if withPeer {
		if other = fmt.Sprintf("%.2f", middle(peer)); middle(own) > middle(peer) {
			fatal("trees: %.2f CPU s per million, and ONNX Runtime %s", middle(own), other)
		}
	}
	return "| row | work | CPU s per million | ONNX Runtime |\n| --- | --- | --: | --: |\n" +
		fmt.Sprintf("| trees | XGBoost, 100 trees of depth 6, batches of 1,000 | **%.2f** | %s |\n", middle(own), other)
}

// ownTrees returns the CPU seconds of the batches, and the sum of the results of one.
func ownTrees(batch []float32, batches int) (seconds, sum float64) {
	file, err := onnx.Read(func(path string, _ int64) ([]byte, error) { return os.ReadFile(path) }, treeModel, treeModel)
	check(err)
	declare := func(name string, length int) []revision.Tensor {
		return []revision.Tensor{{Name: name, Element: datatype.KindF32, Lengths: []uint32{uint32(length)}, Batch: new(uint32)}}
	}
	plan := &revision.Inference{Inputs: declare("input", len(treeFeatures)), Outputs: declare("variable", 1)}
	model, err := file.Bind(plan)
	check(err)
	leaves := columnar.Fixed(arrow.PrimitiveTypes.Float32, len(batch), nil, arrow.GetBytes(batch))
	column := array.MakeFromData(array.NewData(columnar.ArrowType(onnx.RowType(&plan.Inputs[0])), treeRows, []*memory.Buffer{nil}, []arrow.ArrayData{leaves.Data()}, 0, 0))
	rows := make([]int32, treeRows)
	for i := range rows {
		rows[i] = int32(i)
	}
	session, began := model.NewSession(new(budget.Work)), ownCPU()
	for range batches {
		result, err := session.Run([]arrow.Array{column}, [][]int32{rows})
		if check(err); len(result.Errors) > 0 {
			check(result.Errors[0].Failure)
		}
		sum = 0
		for _, x := range result.Columns[0].(array.ListLike).ListValues().(*array.Float32).Float32Values() {
			sum += float64(x)
		}
	}
	return (ownCPU() - began).Seconds(), sum
}

func ownCPU() time.Duration {
	var usage syscall.Rusage
	check(syscall.Getrusage(syscall.RUSAGE_SELF, &usage))
	return time.Duration(usage.Utime.Nano() + usage.Stime.Nano())
}

func (b *bench) peerTrees(batch []float32, batches int) (seconds, sum float64) {
	python := filepath.Join(b.bin, "onnxruntime", "bin", "python")
	if _, missing := os.Stat(python); missing != nil {
		python = "python3"
	}
	command := exec.Command(python, "tools/models/bench.py", treeModel, strconv.Itoa(treeRows), strconv.Itoa(len(treeFeatures)), strconv.Itoa(batches))
	command.Stdin, command.Stderr = bytes.NewReader(arrow.GetBytes(batch)), os.Stderr
	printed, err := command.Output()
	if err != nil {
		fatal("ONNX Runtime is missing: install it, or micromamba, with which make bench gets it; -alone measures no peer: %v", err)
	}
	_, err = fmt.Sscan(string(printed), &seconds, &sum)
	check(err)
	return seconds, sum
}
